#include "controller/http/exchange.h"

#include <fmt/format.h>

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <utility>

namespace chokepoint::controller {
namespace {

namespace beast = boost::beast;
namespace http = boost::beast::http;

std::string head_of(const Response& response) {
  const auto status = http::int_to_status(static_cast<unsigned>(response.status));
  std::string head = fmt::format(
      "HTTP/1.1 {} {}\r\nConnection: close\r\nContent-Type: {}\r\nCache-Control: no-store\r\n"
      "X-Content-Type-Options: nosniff\r\nCross-Origin-Resource-Policy: same-origin\r\n",
      response.status, std::string(http::obsolete_reason(status)), response.type);
  for (const auto& [name, value] : response.headers) head += fmt::format("{}: {}\r\n", name, value);
  return head + fmt::format("Content-Length: {}\r\n\r\n", response.content.size());
}

class Exchange : public std::enable_shared_from_this<Exchange> {
 public:
  Exchange(std::shared_ptr<Connection> connection, std::function<Response(const Request&)> answer,
           RunElsewhere elsewhere)
      : connection_(std::move(connection)),
        answer_(std::move(answer)),
        elsewhere_(std::move(elsewhere)) {
    parser_.header_limit(kLargestRequest);
    parser_.body_limit(kLargestRequest);
    parser_.eager(true);
  }

  void read() {
    connection_->receive([self = shared_from_this()](std::string_view bytes) {
      if (bytes.empty()) return self->connection_->close();
      self->take(bytes);
    });
  }

 private:
  void take(std::string_view bytes) {
    const auto room = unread_.prepare(bytes.size());
    bytes.copy(static_cast<char*>(room.data()), bytes.size());
    unread_.commit(bytes.size());
    beast::error_code error;
    unread_.consume(parser_.put(unread_.data(), error));
    if (error == http::error::need_more) error = {};
    if (error == http::error::header_limit || unread_.size() > kLargestRequest) {
      return send({.status = 431, .content = "the headers are too large\n"});
    }
    if (error == http::error::body_limit) {
      return send({.status = 413, .content = "the body is too large\n"});
    }
    if (error) return send({.status = 400, .content = "this is not HTTP/1.1\n"});
    if (!parser_.is_done()) return read();
    elsewhere_([self = shared_from_this(), request = request()] {
      self->connection_->post([self, response = self->answer_(request)] { self->send(response); });
    });
  }

  Request request() const {
    const auto& message = parser_.get();
    const std::string target(message.target());
    Request request{.method = std::string(message.method_string()),
                    .path = target.substr(0, target.find('?')),
                    .body = message.body(),
                    .caller = connection_->caller()};
    for (const auto& field : message) {
      request.headers.emplace(boost::to_lower_copy(std::string(field.name_string())),
                              std::string(field.value()));
    }
    return request;
  }

  void send(const Response& response) {
    text_ = head_of(response) + response.content;
    connection_->send(text_, [self = shared_from_this()](bool is_sent) {
      is_sent ? self->connection_->finish() : self->connection_->close();
    });
  }

  const std::shared_ptr<Connection> connection_;
  const std::function<Response(const Request&)> answer_;
  const RunElsewhere elsewhere_;
  beast::flat_buffer unread_;
  http::request_parser<http::string_body> parser_;
  std::string text_;  // being sent
};

}  // namespace

void exchange(const std::shared_ptr<Connection>& connection,
              const std::function<Response(const Request&)>& answer,
              const RunElsewhere& elsewhere) {
  std::make_shared<Exchange>(connection, answer, elsewhere)->read();
}

}  // namespace chokepoint::controller
