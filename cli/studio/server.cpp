#include "cli/studio/server.h"

#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>
#include <httplib.h>
#include <sys/socket.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <random>
#include <utility>

#include "cli/render/json.h"
#include "cli/render/page.h"
#include "cli/studio/answers.h"
#include "cli/studio/file.h"
#include "infra/rpc/socket_owner.h"
#include "pages/files.h"
#include "scenarios/loader/json_schema.h"

namespace chokepoint::cli {
namespace {

constexpr char kHost[] = "127.0.0.1";
constexpr char kTokenHeader[] = "X-Chokepoint-Token";
constexpr char kJson[] = "application/json";
constexpr std::size_t kLargestRequest = 256 << 20;  // traces

std::string secret() {
  std::random_device random;
  std::string text;
  for (int part = 0; part < 4; ++part) text += fmt::format("{:08x}", random());
  return text;
}

// Content that is set at once, cpp-httplib compresses for browsers: that takes longer than most
// simulations, and saves nothing on the way to the same machine.
void send(httplib::Response& response, std::string text, const char* type = kJson) {
  const auto content = std::make_shared<const std::string>(std::move(text));
  response.set_content_provider(
      content->size(), type, [content](std::size_t from, std::size_t size, httplib::DataSink& to) {
        return to.write(content->data() + from, size);
      });
}

void refuse(httplib::Response& response, int status, const Error& error) {
  response.status = status;
  send(response,
       error_json(error.hint.empty() ? error.message : error.message + ": " + error.hint));
}

// The same for each start with this file, so that an open page finds a restarted studio. It lies
// below the ports that Linux hands out.
int usual_port_of(const std::filesystem::path& file) {
  constexpr std::size_t kFirst = 20000;
  constexpr std::size_t kCount = 10000;
  std::error_code ignored;
  const std::string path = std::filesystem::absolute(file, ignored).lexically_normal();
  return static_cast<int>(kFirst + (std::hash<std::string>()(path) % kCount));
}

int http_status_of(const Error& error) {
  if (error.code == Code::denied) return 403;
  return error.code == Code::conflict ? 409 : 500;
}

// Every user of this machine can connect to the loopback address.
Status check_own_user(const httplib::Request& request) {
  const std::optional<uid_t> user = user_of_peer({request.local_addr, request.local_port},
                                                 {request.remote_addr, request.remote_port});
  // Root can read the file anyway, and relays the browser of Windows into WSL.
  if (user == ::geteuid() || user == uid_t{0}) return Ok{};
  return Error{
      .code = Code::denied,
      .message = fmt::format(
          "this studio serves only user {}, who started it, and {}", ::geteuid(),
          user ? fmt::format("you are user {}", *user) : "the system does not say who you are"),
      .hint = "start a studio as the user of your browser or SSH tunnel"};
}

}  // namespace

struct StudioServer::Parts {
  StudioSource source;
  Workers workers;
  std::string token = secret();
  std::string nonce = secret();
  std::string page = {};
  httplib::Server http = {};
  int port = 0;
  std::future<void> serving = {};
  std::atomic<bool> is_stopping = false;
  std::mutex saving = {};
  std::string last_saved = {};  // its hash

  bool is_own(const httplib::Request& request) const {
    const std::string host = request.get_header_value("Host");
    const std::string origin = request.get_header_value("Origin");
    const std::string site = request.get_header_value("Sec-Fetch-Site");
    const bool is_named =
        host == fmt::format("{}:{}", kHost, port) || host == fmt::format("localhost:{}", port);
    return is_named && request.get_header_value_count("Host") == 1 &&
           (origin.empty() || origin == "http://" + host) &&
           (site.empty() || site == "same-origin" || site == "none");
  }

  // Checks in the handler, where the body has been read: cpp-httplib takes the unread body of a
  // request that was refused earlier for the next request.
  httplib::Server::Handler guarded(httplib::Server::Handler handler) const {
    return [this, handler = std::move(handler)](const httplib::Request& request,
                                                httplib::Response& response) {
      if (const Status own = check_own_user(request); !own) {
        refuse(response, 403, own.error());
        return;
      }
      const bool is_allowed = is_own(request) && (request.method == "GET" ||
                                                  request.get_header_value(kTokenHeader) == token);
      if (!is_allowed) {
        refuse(response, 403, {.message = "only the page of this studio may ask"});
        return;
      }
      response.set_header("Cache-Control", "no-store");
      response.set_header("X-Content-Type-Options", "nosniff");
      handler(request, response);
    };
  }

  void add_page() {
    http.Get("/", guarded([this](const auto&, auto& response) {
               response.set_header(
                   "Content-Security-Policy",
                   fmt::format("default-src 'none'; script-src 'self'; "
                               "style-src 'self' 'nonce-{}'; connect-src 'self'; "
                               "img-src data:; base-uri 'none'; form-action 'none'; "
                               "frame-ancestors 'none'",
                               nonce));
               send(response, page, "text/html; charset=utf-8");
             }));
    const auto add_file = [this](const char* name, const char* type) {
      http.Get(std::string("/") + name, guarded([name, type](const auto&, auto& response) {
                 send(response, std::string(*page_file(name)), type);
               }));
    };
    add_file("studio.js", "text/javascript; charset=utf-8");
    add_file("studio.css", "text/css; charset=utf-8");
  }

  void add_questions() {
    const auto add = [this](const char* where, Question question) {
      http.Post(where, guarded([this, question](const auto& request, auto& response) {
                  const Result<std::string> answer =
                      workers.ask(request_of(question, request.body));
                  if (!answer) return refuse(response, 500, answer.error());
                  if (answer->starts_with("{\"error\"")) response.status = 422;
                  send(response, *answer);
                }));
    };
    add("/api/run", Question::run);
    add("/api/check", Question::check);
    add("/api/import", Question::import);
    add_stream("/api/compare", Question::compare);
    add_stream("/api/review", Question::review);
    add_stream("/api/register", Question::risks);
  }

  void add_stream(const char* path, Question question) {
    http.Post(path, guarded([this, question](const httplib::Request& request,
                                             httplib::Response& response) {
                const auto stream = [this, asked = request_of(question, request.body)](
                                        std::size_t, httplib::DataSink& to) {
                  // The page notices a crash by the missing last line.
                  (void)workers.ask(asked, [&](std::string_view part) {
                    return !is_stopping && to.write(part.data(), part.size());
                  });
                  to.done();
                  return true;
                };
                response.set_chunked_content_provider("application/x-ndjson", stream);
              }));
  }

  void add_file() {
    http.Get("/api/schema",
             guarded([](const auto&, auto& response) { send(response, json_schema()); }));
    http.Get("/api/file", guarded([this](const auto&, auto& response) {
               const Result<v1::StudioFile> file = open_file(source);
               if (!file) return refuse(response, http_status_of(file.error()), file.error());
               send(response, message_json(*file));
             }));
    http.Post("/api/file", guarded([this](const auto& request, auto& response) {
                v1::StudioFile file;
                if (!google::protobuf::util::JsonStringToMessage(request.body, &file).ok()) {
                  return refuse(response, 400, {.message = "the request is not valid JSON"});
                }
                const std::scoped_lock lock(saving);
                const Result<v1::StudioFile> saved = save_file(source, file, last_saved);
                if (saved) last_saved = saved->sha256();
                if (!saved) return refuse(response, http_status_of(saved.error()), saved.error());
                send(response, message_json(*saved));
              }));
  }
};

StudioServer::StudioServer(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
StudioServer::StudioServer(StudioServer&&) noexcept = default;

StudioServer::~StudioServer() {
  if (!parts_ || !parts_->serving.valid()) return;
  parts_->is_stopping = true;
  parts_->http.stop();
  parts_->serving.wait();
}

Result<StudioServer> StudioServer::start(const StudioSource& source, int port, Workers workers) {
  const Result<std::string_view> frame = page_file("studio.html");
  if (!frame) return frame.error();
  std::unique_ptr<Parts> parts(new Parts{.source = source, .workers = std::move(workers)});
  parts->page = filled(*frame, {{"{{TITLE}}", in_html(source.path.filename().string())},
                                {"{{TOKEN}}", parts->token},
                                {"{{NONCE}}", parts->nonce}});
  httplib::Server& http = parts->http;
  http.set_keep_alive_max_count(1'000'000);
  http.set_tcp_nodelay(true);
  // The default, SO_REUSEPORT, would let two studios share a port and get each other's requests.
  http.set_socket_options([](int socket) {
    const int yes = 1;
    ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  });
  http.set_payload_max_length(kLargestRequest);
  const int wanted = port == 0 ? usual_port_of(parts->source.path) : port;
  parts->port = http.bind_to_port(kHost, wanted) ? wanted : -1;
  if (parts->port <= 0 && port == 0) {
    http.stop();  // newer versions of cpp-httplib refuse a second attempt without it
    parts->port = http.bind_to_any_port(kHost);
  }
  if (parts->port <= 0) {
    return Error{.code = Code::unavailable,
                 .message = fmt::format("port {} is in use", port),
                 .hint = "choose another one with --port"};
  }
  parts->add_page();
  parts->add_questions();
  parts->add_file();
  return StudioServer(std::move(parts));
}

std::string StudioServer::address() const {
  return fmt::format("http://{}:{}/", kHost, parts_->port);
}

void StudioServer::serve() {
  httplib::Server& http = parts_->http;
  parts_->serving = std::async(std::launch::async, [&http] { http.listen_after_bind(); });
  // cpp-httplib ignores a stop() that comes before its loop runs.
  while (!http.is_running()) {
    if (parts_->serving.wait_for(std::chrono::milliseconds(1)) == std::future_status::ready) return;
  }
}

}  // namespace chokepoint::cli
