#include "infra/rpc/credentials.h"

#include <fmt/format.h>

#include <string>

#include "infra/rpc/certificate.h"

namespace chokepoint {

Result<std::shared_ptr<grpc::ChannelCredentials>> credentials_of(
    const v1::ControllerAddress& controller) {
  if (controller.authority().empty() && controller.certificate().empty() &&
      controller.key().empty()) {
    if (is_loopback(controller.address())) return grpc::InsecureChannelCredentials();
    return Error{.code = Code::denied,
                 .message = fmt::format("{} is not on this host, and we have no certificate",
                                        controller.address()),
                 .hint = "name an authority, a certificate and its key; nothing was touched"};
  }
  const Result<Credentials> read =
      read_credentials(controller.authority(), controller.certificate(), controller.key());
  if (!read) return read.error();
  if (Status valid = check_certificate(read->authority, "", controller.authority()); !valid) {
    return valid.error();
  }
  return grpc::SslCredentials({.pem_root_certs = read->authority,
                               .pem_private_key = read->key,
                               .pem_cert_chain = read->certificate});
}

}  // namespace chokepoint
