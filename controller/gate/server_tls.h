#pragma once
// TLS as a controller offers it: its certificate, read again when its files change, so that it can
// be renewed without ending a game day.
//
// The handshake asks callers for a certificate and accepts any. Authorizer checks it on each call,
// so that it can explain and log each refusal.

#include <openssl/ssl.h>

#include <memory>
#include <mutex>
#include <string>

#include "base/result.h"
#include "chokepoint/v1/controller.pb.h"
#include "controller/identity/file_stamp.h"
#include "controller/identity/x509.h"

namespace chokepoint::controller {

// Thread rule: any thread.
class ServerTls {
 public:
  // Null without certificates in the configuration. Errors: those of read_credentials.
  static Result<std::unique_ptr<ServerTls>> open(const v1::ControllerConfig& config);

  // `protocol` is the one that callers speak: "h2" or "http/1.1". Both it and this object must
  // outlive the context.
  void set_up(SSL_CTX& context, const char* protocol);

  // Whether the present certificate names this host.
  bool is_named(const std::string& host);

 private:
  struct Shown {
    std::vector<Owned<X509>> certificates;  // the controller's own first
    Owned<EVP_PKEY> key;
  };
  struct Stamps {
    FileStamp certificate;
    FileStamp key;
    bool operator==(const Stamps&) const = default;
  };

  explicit ServerTls(v1::ControllerConfig config) : config_(std::move(config)) {}
  Stamps stamps() const;
  Result<Shown> read() const;
  // While the files hold no valid certificate, the one before.
  void refresh();
  bool show(SSL& connection);

  const v1::ControllerConfig config_;
  std::mutex mutex_;
  Stamps stamps_;  // of what was read last
  Shown shown_;
};

// What the caller showed, in PEM, its own certificate first.
std::string client_certificates(const SSL& connection);

}  // namespace chokepoint::controller
