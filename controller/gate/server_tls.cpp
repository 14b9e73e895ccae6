#include "controller/gate/server_tls.h"

#include <spdlog/spdlog.h>

#include <cstring>

#include "controller/pki/certificates.h"
#include "infra/rpc/certificate.h"

namespace chokepoint::controller {
namespace {

constexpr long kLargestChain = 32 << 10;  // bytes of certificates that a caller may show

// A caller that offers other protocols only is refused; one that offers none is served.
int choose_protocol(SSL* /*connection*/, const unsigned char** chosen, unsigned char* chosen_size,
                    const unsigned char* offered, unsigned int offered_size, void* protocol) {
  const auto* wanted = static_cast<const char*>(protocol);
  const std::size_t size = std::strlen(wanted);
  for (unsigned int at = 0; at < offered_size; at += 1U + offered[at]) {
    if (offered[at] != size || at + 1 + size > offered_size) continue;
    if (std::memcmp(offered + at + 1, wanted, size) != 0) continue;
    *chosen = offered + at + 1;
    *chosen_size = offered[at];
    return SSL_TLSEXT_ERR_OK;
  }
  return SSL_TLSEXT_ERR_ALERT_FATAL;
}

}  // namespace

Result<std::unique_ptr<ServerTls>> ServerTls::open(const v1::ControllerConfig& config) {
  std::unique_ptr<ServerTls> tls;
  if (config.authority().empty()) return tls;
  tls.reset(new ServerTls(config));
  tls->stamps_ = tls->stamps();
  Result<Shown> first = tls->read();
  if (!first) return first.error();
  tls->shown_ = *std::move(first);
  return tls;
}

void ServerTls::set_up(SSL_CTX& context, const char* protocol) {
  SSL_CTX_set_min_proto_version(&context, TLS1_2_VERSION);
  SSL_CTX_set_cert_cb(
      &context,
      [](SSL* connection, void* self) {
        return static_cast<ServerTls*>(self)->show(*connection) ? 1 : 0;
      },
      this);
  SSL_CTX_set_alpn_select_cb(&context, &choose_protocol, const_cast<char*>(protocol));
  SSL_CTX_set_client_CA_list(&context, SSL_load_client_CA_file(config_.authority().c_str()));
  SSL_CTX_set_verify(&context, SSL_VERIFY_PEER,
                     [](int /*is_good*/, X509_STORE_CTX* /*chain*/) { return 1; });
  SSL_CTX_set_max_cert_list(&context, kLargestChain);
  // A resumed connection would come without the certificate of its caller.
  SSL_CTX_set_session_cache_mode(&context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_options(&context, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_num_tickets(&context, 0);
}

bool ServerTls::is_named(const std::string& host) {
  const std::lock_guard lock(mutex_);
  refresh();
  X509* const own = shown_.certificates.front().get();
  return X509_check_host(own, host.data(), host.size(), 0, nullptr) == 1 ||
         X509_check_ip_asc(own, host.c_str(), 0) == 1;
}

ServerTls::Stamps ServerTls::stamps() const {
  return {.certificate = FileStamp::of(config_.certificate()), .key = FileStamp::of(config_.key())};
}

Result<ServerTls::Shown> ServerTls::read() const {
  const ErrorsCleared errors;
  const Result<Credentials> read =
      read_credentials(config_.authority(), config_.certificate(), config_.key());
  if (!read) return read.error();
  auto certificates = certificates_in(read->certificate);
  if (!certificates) return certificates.error();
  auto key = pki::key_in(read->key);
  if (!key) return key.error();
  return Shown{.certificates = *std::move(certificates), .key = *std::move(key)};
}

void ServerTls::refresh() {
  const Stamps now = stamps();
  if (now == stamps_) return;
  stamps_ = now;
  Result<Shown> renewed = read();
  if (renewed) {
    spdlog::info("the certificate {} has changed; new connections use it", config_.certificate());
    shown_ = *std::move(renewed);
  } else {
    spdlog::warn("the certificate {} has changed, and the controller still uses the one before: {}",
                 config_.certificate(), renewed.error().message);
  }
}

bool ServerTls::show(SSL& connection) {
  const ErrorsCleared errors;
  const std::lock_guard lock(mutex_);
  refresh();
  const auto& certificates = shown_.certificates;
  if (SSL_use_certificate(&connection, certificates.front().get()) != 1 ||
      SSL_use_PrivateKey(&connection, shown_.key.get()) != 1) {
    return false;
  }
  for (std::size_t i = 1; i < certificates.size(); ++i) {
    if (SSL_add1_chain_cert(&connection, certificates[i].get()) != 1) return false;
  }
  return true;
}

std::string client_certificates(const SSL& connection) {
  const Owned<X509> own(SSL_get1_peer_certificate(&connection));
  if (!own) return "";
  std::string text = pki::pem_of(*own);
  STACK_OF(X509)* const others = SSL_get_peer_cert_chain(&connection);
  for (int i = 0; i < sk_X509_num(others); ++i) text += pki::pem_of(*sk_X509_value(others, i));
  return text;
}

}  // namespace chokepoint::controller
