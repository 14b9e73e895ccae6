#include "controller/probes/http_probe.h"

#include <fmt/format.h>

#include "controller/probes/kinds.h"

namespace chokepoint::controller {
namespace {

class HttpAsker final : public Asker {
 public:
  HttpAsker(const v1::HttpProbe& probe, std::unique_ptr<HttpClient> client, double timeout)
      : client_(std::move(client)), probe_(probe), timeout_(timeout) {}

  Answer ask() override {
    const Deadline deadline(timeout_);
    return http_answer(probe_, client_->send(http_request_of(probe_), deadline), deadline);
  }

 private:
  std::unique_ptr<HttpClient> client_;
  v1::HttpProbe probe_;
  double timeout_;
};

}  // namespace

Result<std::unique_ptr<HttpClient>> http_client_for(const v1::HttpProbe& probe) {
  Result<Url> url = parse_url(probe.url());
  if (!url) return url.error();
  for (const char c : probe.content_type()) {
    if (c < 0x20 || c == 0x7F) {
      return Error{.code = Code::invalid_input,
                   .message = "the content type of a probe has control characters"};
    }
  }
  return HttpClient::create(*std::move(url), client_settings(probe),
                            {.redirects = probe.redirects(), .keeps_alive = probe.keep_alive()});
}

HttpRequest http_request_of(const v1::HttpProbe& probe) {
  return {.method = probe.method(), .body = probe.body(), .content_type = probe.content_type()};
}

Answer http_answer(const v1::HttpProbe& probe, const HttpResponse& response,
                   const Deadline& deadline) {
  constexpr std::size_t kShown = 80;
  if (response.status != 0 && response.status != static_cast<int>(probe.status())) {
    return deadline.bad(fmt::format("status {}", response.status));
  }
  if (!response.failure.empty()) return deadline.bad(response.failure);
  if (response.body.find(probe.contains()) == std::string::npos) {
    return deadline.bad(fmt::format("does not contain '{}'{}", one_line(probe.contains(), kShown),
                                    response.is_cut ? " in its first MiB" : ""));
  }
  return deadline.good(std::to_string(response.status));
}

Result<std::unique_ptr<Asker>> make_http_asker(const v1::HttpProbe& probe, double timeout) {
  auto client = http_client_for(probe);
  if (!client) return client.error();
  return std::unique_ptr<Asker>(std::make_unique<HttpAsker>(probe, *std::move(client), timeout));
}

}  // namespace chokepoint::controller
