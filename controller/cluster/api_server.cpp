// The API of a cluster, from one of its pods.
#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <cctype>
#include <chrono>
#include <cstdlib>
#include <thread>
#include <utility>

#include "controller/cluster/kube_api.h"
#include "controller/probes/http_client.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::controller {
namespace {

using kubernetes::at;
using kubernetes::text;

constexpr double kApiTimeout = 4;  // seconds; well below the lease of an agent
constexpr std::size_t kLargestList = 256 << 20;
constexpr int kPageSize = 250;
constexpr std::chrono::seconds kLongestPause(6);  // of one call, in all
constexpr double kLongestRetryAfter = 60;         // seconds
constexpr int kTooManyRequests = 429;

Code code_of_status(int status) {
  constexpr int kUnauthorized = 401;
  constexpr int kForbidden = 403;
  constexpr int kNotFound = 404;
  constexpr int kConflict = 409;
  if (status == kUnauthorized || status == kForbidden) return Code::denied;
  if (status == kConflict) return Code::conflict;
  return status == kNotFound ? Code::not_found : Code::unavailable;
}

std::string path_of_object(const ObjectName& object) {
  const bool is_workload = object.kind == "deployments" || object.kind.ends_with("sets");
  const char* api = is_workload ? "/apis/apps/v1" : "/api/v1";
  if (object.kind == "endpointslices") api = "/apis/discovery.k8s.io/v1";
  return fmt::format("{}{}/{}{}", api, object.space.empty() ? "" : "/namespaces/" + object.space,
                     object.kind, object.name.empty() ? "" : "/" + object.name);
}

// "&NAME=VALUE", percent-encoded; empty without a value.
std::string query_part(const std::string& name, const std::string& value) {
  std::string part = value.empty() ? "" : fmt::format("&{}=", name);
  for (const unsigned char letter : value) {
    const bool is_plain = std::isalnum(letter) != 0 || letter == '-' || letter == '.';
    part += is_plain ? std::string(1, static_cast<char>(letter)) : fmt::format("%{:02X}", letter);
  }
  return part;
}

// A disruption budget and a rate limit both answer 429.
bool is_from_budget(const HttpResponse& response) {
  return response.status == kTooManyRequests && (response.body.contains("DisruptionBudget") ||
                                                 response.body.contains("disruption budget"));
}

bool asks_for_pause(const HttpResponse& response) {
  constexpr int kFirstServerError = 500;
  return (response.status == kTooManyRequests && !is_from_budget(response)) ||
         (response.status >= kFirstServerError && response.retry_after_s > 0);
}

Status status_of_answer(const Result<HttpResponse>& response) {
  constexpr int kFirstRedirect = 300;
  if (!response) return response.error();
  if (response->status < kFirstRedirect) return Ok{};
  const std::string said =
      text(at(KubeApi::Json::parse(response->body, nullptr, false), "message"));
  const Code code = code_of_status(response->status);
  return Error{
      .code = code,
      .message = "the API server: " +
                 (said.empty() ? fmt::format("status {}", response->status) : one_line(said)),
      .hint = code == Code::denied ? "`helm upgrade` restores the rights, or changes the namespaces"
                                   : ""};
}

class ApiServer final : public KubeApi {
 public:
  ApiServer(std::string origin, const std::string& folder) : origin_(std::move(origin)) {
    v1::HeaderValue& token = settings_.headers["authorization"];
    token.set_file(folder + "/token");
    token.set_scheme("Bearer");
    settings_.tls.set_authority(folder + "/ca.crt");
  }

  Status for_each(const ObjectName& objects, const ListFilter& filter,
                  const Visit& visit) override {
    const std::string first = fmt::format("{}?limit={}{}{}", path_of_object(objects), kPageSize,
                                          query_part("labelSelector", filter.labels),
                                          query_part("fieldSelector", filter.fields));
    Clock::duration patience = kLongestPause;
    for (std::string token;;) {
      const Result<HttpResponse> page = send(first + query_part("continue", token), {}, &patience);
      if (Status sent = status_of_answer(page); !sent) return sent;
      const Result<std::string> next = read_list_page(page->body, objects.kind, visit);
      if (!next) return next.error();
      if (next->empty()) return Ok{};
      token = *next;
    }
  }

  Result<Json> get(const ObjectName& object) override {
    const Result<HttpResponse> response = send(path_of_object(object), {});
    if (const Status sent = status_of_answer(response); !sent) return sent.error();
    Json body = Json::parse(response->body, nullptr, false);
    if (body.is_object()) return Result<Json>(std::move(body));
    return Error{.code = Code::unavailable, .message = "the API server answers with no object"};
  }

  Status create(const ObjectName& objects, const Json& object) override {
    // Events have rate limits of their own, which must delay no revert.
    return status_of_answer(send_once(path_of_object(objects), request_with("POST", object)));
  }

  Status patch(const ObjectName& object, const Json& changes) override {
    return status_of_answer(change("PATCH", path_of_object(object), changes));
  }

  Status delete_pod(const ObjectName& pod, const std::string& uid, bool at_once) override {
    Json options = {{"preconditions", {{"uid", uid}}}};
    if (at_once) options["gracePeriodSeconds"] = 1;
    return status_of_answer(change("DELETE", path_of_object(pod), options));
  }

  Result<bool> evict_pod(const ObjectName& pod, const std::string& uid) override {
    const Result<HttpResponse> response =
        change("POST", path_of_object(pod) + "/eviction",
               {{"apiVersion", "policy/v1"},
                {"kind", "Eviction"},
                {"metadata", {{"name", pod.name}, {"namespace", pod.space}}},
                {"deleteOptions", {{"preconditions", {{"uid", uid}}}}}});
    if (response && is_from_budget(*response)) return false;
    const Status evicted = status_of_answer(response);
    return evicted ? Result<bool>(true) : evicted.error();
  }

 private:
  using Clock = std::chrono::steady_clock;

  static HttpRequest request_with(const std::string& method, const Json& body) {
    return {
        .method = method,
        .body = body.dump(-1, ' ', false, Json::error_handler_t::replace),
        .content_type = method == "PATCH" ? "application/merge-patch+json" : "application/json"};
  }

  Result<HttpResponse> change(const std::string& method, const std::string& path,
                              const Json& body) {
    return send(path, request_with(method, body));
  }

  Result<HttpResponse> send_once(const std::string& path, const HttpRequest& request) const {
    Result<Url> url = parse_url(origin_ + path);
    if (!url) return url.error();
    const auto client =
        HttpClient::create(*std::move(url), settings_, {.largest_body = kLargestList});
    if (!client) return client.error();
    HttpResponse response = (*client)->send(request, Deadline(kApiTimeout));
    if (response.failure.empty()) return response;
    return Error{.code = Code::unavailable, .message = "the API server: " + response.failure};
  }

  // Repeats the request after each pause that the server asks for. All calls keep that pause. The
  // pages of one list share their time for pauses.
  Result<HttpResponse> send(const std::string& path, const HttpRequest& request,
                            Clock::duration* shared = nullptr) {
    Clock::duration own = kLongestPause;
    for (Clock::duration& patience = shared != nullptr ? *shared : own;;) {
      const Clock::duration pause =
          std::max(Clock::duration(), paused_until_.load() - Clock::now());
      if (pause > patience) break;
      patience -= pause;
      std::this_thread::sleep_for(pause);
      Result<HttpResponse> response = send_once(path, request);
      if (!response || !asks_for_pause(*response)) return response;
      const double seconds = std::clamp(response->retry_after_s, 1.0, kLongestRetryAfter);
      paused_until_ = Clock::now() + std::chrono::seconds(static_cast<int>(seconds));
    }
    return Error{.code = Code::timed_out,
                 .message = "the API server limits the rate of requests",
                 .hint = "try again when it is less busy"};
  }

  std::atomic<Clock::time_point> paused_until_ = Clock::now();
  const std::string origin_;
  ClientSettings settings_;
};

}  // namespace

Result<std::unique_ptr<KubeApi>> api_of_service_account(const std::string& folder) {
  const char* host = std::getenv("KUBERNETES_SERVICE_HOST");
  const char* port = std::getenv("KUBERNETES_SERVICE_PORT");
  const auto server = host == nullptr || port == nullptr
                          ? std::nullopt
                          : ServerAddress::parse(fmt::format("{}:{}", host, port));
  if (!server) {
    return Error{.message = "'service_account' of 'cluster' works only in a pod",
                 .hint = "remove it, so that the controller runs kubectl"};
  }
  return std::unique_ptr<KubeApi>(std::make_unique<ApiServer>("https://" + server->text(), folder));
}

}  // namespace chokepoint::controller
