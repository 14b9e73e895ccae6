#include "agents/proxy/http_message.h"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/basic_parser.hpp>
#include <boost/beast/http/status.hpp>
#include <limits>
#include <stdexcept>

namespace chokepoint::proxy {
namespace {

namespace beast = boost::beast;
namespace http = beast::http;

constexpr std::uint32_t kLongestHeader = 1U << 20U;  // also of trailers, and of a chunk's size line
constexpr int kHttp10 = 10;
constexpr std::string_view kLineEnd = "\r\n";

bool names_audience(std::string field) {
  boost::to_lower(field);
  const auto has = [&](const char* word) { return field.contains(word); };
  return std::ranges::any_of(
             std::array{"host", "auth", "cookie", "key", "token", "session", "account", "tenant"},
             has) ||
         (has("user") && !has("agent"));
}

template <bool IsRequest>
class BeastReader final : public HttpReader, private http::basic_parser<IsRequest> {
 public:
  explicit BeastReader(bool has_no_body) {
    this->header_limit(kLongestHeader);
    this->body_limit(std::numeric_limits<std::uint64_t>::max());
    this->skip(has_no_body);
  }

  std::size_t read(std::string_view bytes) override {
    const std::size_t carried = unparsed_.size();
    if (carried > 0) unparsed_ += bytes;
    const std::string_view input = carried > 0 ? unparsed_ : bytes;
    const Part begun_in = message.part;
    const std::size_t used = parse(input);
    if (message.part == Part::invalid) return bytes.size();
    if (message.part != begun_in) {
      unparsed_.clear();
      return used - carried;
    }
    if (carried > 0) {
      unparsed_.erase(0, used);
    } else {
      unparsed_ = input.substr(used);
    }
    if (begun_in == Part::header) header_size_ += bytes.size();
    if (std::max(header_size_, unparsed_.size()) > kLongestHeader) message.part = Part::invalid;
    return bytes.size();
  }

 private:
  using Part = HttpMessage::Part;
  using Text = beast::string_view;
  using Error = beast::error_code;

  // Until the part of the message changes, or the parser needs more.
  std::size_t parse(std::string_view input) {
    const Part begun_in = message.part;
    std::size_t used = 0;
    try {
      while (used < input.size() && message.part == begun_in) {
        // Boost 1.74 asserts five bytes when it sees the last chunk again, even in an empty body.
        const std::string_view rest = input.substr(used);
        if (begun_in == Part::body && this->chunked() && rest.size() == 4 &&
            rest.starts_with("0\r\n"))
          break;
        Error error;
        used += this->put(boost::asio::const_buffer(rest.data(), rest.size()), error);
        if (error == http::error::need_more) break;
        if (error) {
          message.part = Part::invalid;
        } else if (this->is_header_done()) {
          message.part = this->is_done() ? Part::done : Part::body;
        }
      }
    } catch (const std::length_error&) {  // a folded field of more than 4 KiB
      message.part = Part::invalid;
    }
    return used;
  }

  void on_request_impl(http::verb, Text method, Text target, int version, Error&) override {
    message.method.assign(method.data(), method.size());
    message.target.assign(target.data(), target.size());
    message.is_http10 = version == kHttp10;
  }

  void on_response_impl(int status, Text, int version, Error&) override {
    message.status = static_cast<unsigned>(status);
    message.is_http10 = version == kHttp10;
  }

  void on_field_impl(http::field name, Text written, Text value, Error&) override {
    if (message.part != Part::header) return;  // a trailer
    if (!message.method.empty() && names_audience({written.data(), written.size()}))
      message.audience.append("\n").append(value.data(), value.size());
    if (name == http::field::upgrade) message.asks_for_upgrade = true;
    if (name == http::field::expect && beast::iequals(value, "100-continue")) {
      message.expects_continue = true;
    }
    if (name == http::field::accept_encoding && !beast::iequals(value, "identity")) {
      message.accepts_compression = true;
    }
  }

  void on_header_impl(Error&) override {
    message.keeps_alive = this->keep_alive();
    message.ends_with_connection = this->need_eof();
    if (const auto length = this->content_length()) message.content_length = *length;
  }

  std::size_t on_body_impl(Text piece, Error&) override {
    if (message.keeps_body) message.body.append(piece.data(), piece.size());
    return piece.size();
  }

  std::size_t on_chunk_body_impl(std::uint64_t, Text piece, Error& error) override {
    return on_body_impl(piece, error);
  }

  void on_body_init_impl(const boost::optional<std::uint64_t>&, Error&) override {}
  void on_chunk_header_impl(std::uint64_t, Text, Error&) override {}
  void on_finish_impl(Error&) override {}

  std::string unparsed_;  // an incomplete line, which the parser must see again
  std::size_t header_size_ = 0;
};

// Where the empty line begins.
std::size_t end_of_fields(const std::string& message) {
  return message.find("\r\n\r\n") + kLineEnd.size();
}

std::string remove_validators(std::string& message) {
  std::string lines;
  for (const char* name :
       {"ETag", "Last-Modified", "Content-Digest", "Repr-Digest", "Digest", "Content-MD5"})
    lines += remove_field(message, name);
  return lines;
}

}  // namespace

std::unique_ptr<HttpReader> HttpReader::of_request() {
  return std::make_unique<BeastReader<true>>(false);
}

std::unique_ptr<HttpReader> HttpReader::of_answer(bool is_to_head) {
  return std::make_unique<BeastReader<false>>(is_to_head);
}

std::string remove_field(std::string& message, std::string_view name) {
  const std::size_t end = end_of_fields(message);
  std::string kept;
  std::string removed;
  bool is_removed = false;
  for (std::size_t at = 0; at < end;) {
    const std::size_t next = message.find(kLineEnd, at) + kLineEnd.size();
    const std::string_view line = std::string_view(message).substr(at, next - at);
    const bool is_folded = line.starts_with(' ') || line.starts_with('\t');
    if (!is_folded) {
      const std::string_view field = line.substr(0, line.find(':'));
      is_removed = beast::iequals({field.data(), field.size()}, {name.data(), name.size()});
    }
    (is_removed ? removed : kept) += line;
    at = next;
  }
  message.replace(0, end, kept);
  return removed;
}

void set_field(std::string& message, std::string_view name, std::string_view value) {
  remove_field(message, name);
  message.insert(end_of_fields(message),
                 std::string(name).append(": ").append(value).append(kLineEnd));
}

std::string validators_of(const std::string& message) {
  std::string header = message.substr(0, end_of_fields(message) + kLineEnd.size());
  return remove_validators(header);
}

void set_body(std::string& message, std::string_view body, std::string_view validators) {
  message.resize(end_of_fields(message) + kLineEnd.size());
  remove_field(message, "Transfer-Encoding");
  remove_field(message, "Trailer");
  remove_validators(message);
  message.insert(end_of_fields(message), validators);
  set_field(message, "Content-Length", std::to_string(body.size()));
  message += body;
}

std::string empty_answer(unsigned status, bool is_http10, bool keeps_alive) {
  const beast::string_view reason = http::obsolete_reason(http::int_to_status(status));
  std::string answer = is_http10 ? "HTTP/1.0 " : "HTTP/1.1 ";
  answer.append(std::to_string(status)).append(" ").append(reason.data(), reason.size());
  if (!keeps_alive) answer += "\r\nConnection: close";
  if (keeps_alive && is_http10) answer += "\r\nConnection: keep-alive";
  return answer + "\r\nContent-Length: 0\r\n\r\n";
}

}  // namespace chokepoint::proxy
