#include "agents/proxy/http.h"

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>
#include <utility>

#include "agents/proxy/http_message.h"
#include "agents/proxy/json_rpc.h"
#include "agents/proxy/protocol.h"

namespace chokepoint::proxy {
namespace {

using Part = HttpMessage::Part;

constexpr std::size_t kLongestCall = 16U << 20U;  // of a request or answer read as JSON-RPC
constexpr std::size_t kMostPipelined = 4096;      // requests without an answer
// An incomplete header may be another protocol, whose client waits for an answer.
constexpr std::chrono::seconds kHeaderSilence(1);
constexpr unsigned kSwitchingProtocols = 101;
constexpr unsigned kFirstFinalStatus = 200;
constexpr unsigned kBadGateway = 502;

// Some clients and servers put empty lines between messages.
std::string_view take_empty_lines(std::string_view& bytes) {
  return take(bytes, bytes.find_first_not_of("\r\n"));
}

// Whether a body that begins so can be JSON-RPC.
bool may_be_rpc(std::string_view body) {
  const std::size_t first = body.find_first_not_of(" \t\r\n");
  return body.size() <= kLongestCall &&
         (first == std::string_view::npos || body[first] == '{' || body[first] == '[');
}

// A request that the service has not yet answered.
struct Pending {
  bool is_head = false;
  bool is_connect = false;
  bool may_switch = false;  // to another protocol
  std::string lie;          // the rule that is to change the answer; empty for none
  std::string call;         // the body, if there is such a rule
  std::string target;       // likewise, with its audience
  std::string loss;         // the rule that is to lose the answer; empty for none
};

// The proxy's own answer to a request.
struct Refusal {
  unsigned status = 0;
  unsigned retry_after_s = 0;
  std::string error_code = {};
};

class HttpFilter final : public Filter {
 public:
  explicit HttpFilter(Connection& connection)
      : connection_(connection), in_force_(connection.in_force()) {}

  std::size_t from_client(std::string_view bytes, Output& out) override {
    const std::size_t size = bytes.size();
    bool goes_on = true;
    while (goes_on && !out.is_last && !out.closes) goes_on = advance_request(bytes, out);
    return size - bytes.size();
  }

  void from_service(std::string_view bytes, Output& out) override {
    if (!bytes.empty() && is_service_idle()) {  // such as status 408
      out.drops_service = true;
      return;
    }
    while (!bytes.empty() && !out.is_last && !out.closes) {
      if (answer_) {
        read_answer(bytes, out);
      } else {
        begin_answer(bytes, out);
      }
    }
    if (out.is_last) out.to_client += bytes;
  }

  bool client_ended(Output& out) override {
    if (stage_ == Stage::delayed || stage_ == Stage::awaiting_turn) return false;
    if (is_request_held_) release_request(out);
    return true;
  }

  void service_ended(bool is_reset, Output& out) override {
    if (is_service_idle()) {
      out.drops_service = true;
      return;
    }
    if (answer_ && answer_->message.ends_with_connection && !is_reset) end_answer(out);
    stop_reading(out);
  }

  void unreachable(Output& out) override {
    const bool is_forwarded = stage_ == Stage::between || stage_ == Stage::body;
    if (pending_.size() == 1 && is_forwarded && !is_request_held_) {
      pending_.clear();
      refusal_ = {.status = kBadGateway};
      refuse(out);
    } else {
      out.to_client += empty_answer(kBadGateway, false, false);
      out.closes = true;
    }
  }

 private:
  // Of the current request.
  enum class Stage : std::uint8_t {
    between,
    header,
    delayed,
    awaiting_turn,  // to be aborted, after the answers to earlier requests
    discarded,      // the proxy reads its body, and then answers
    body,
  };

  // False when it must wait for bytes, an answer or a time.
  bool advance_request(std::string_view& bytes, Output& out) {
    switch (stage_) {
      case Stage::between:
        return begin_request(bytes, out);
      case Stage::header:
        return read_header(bytes, out);
      case Stage::delayed:
        if (is_waiting(out)) return false;
        forward(out);
        return true;
      case Stage::awaiting_turn:
        if (!pending_.empty()) return false;
        connection_.touch();
        refuse(out);
        return true;
      case Stage::discarded:
        return discard_body(bytes, out);
      case Stage::body:
        return read_body(bytes, out);
    }
    return false;
  }

  bool begin_request(std::string_view& bytes, Output& out) {
    if (is_last_answer_) bytes = {};
    out.to_service += take_empty_lines(bytes);
    if (bytes.empty() || pending_.size() >= kMostPipelined) return false;
    if (!pending_.empty()) {
      // Only the answer tells whether these bytes are a request or belong to a tunnel.
      if (pending_.back().may_switch && protocol_of(bytes) != Protocol::other) return false;
      if (!pending_.back().lie.empty()) return false;  // keeps one call in memory at a time
    }
    const Rule* const rule = in_force_.rule();
    is_request_held_ =
        rule != nullptr && (rule->kind == Kind::http_delay || rule->kind == Kind::http_abort ||
                            rule->kind == Kind::rpc_answer || rule->kind == Kind::response_loss);
    if (is_request_held_) rule_id_ = rule->id;
    request_ = HttpReader::of_request();
    request_bytes_ = std::string();
    stage_ = Stage::header;
    return true;
  }

  bool read_header(std::string_view& bytes, Output& out) {
    if (bytes.empty()) {
      if (is_request_held_ && !is_waiting(out)) release_request(out);
      return false;
    }
    const std::string_view piece = take(bytes, request_->read(bytes));
    request_bytes_ += piece;
    if (!is_request_held_) out.to_service += piece;
    const Part part = request_->message.part;
    if (part == Part::invalid || protocol_of(request_bytes_) == Protocol::other) {
      if (is_request_held_) in_force_.count_unread();
      stop_reading(out);
    } else if (part == Part::header) {
      until_ = Clock::now() + kHeaderSilence;
    } else if (is_request_held_ && in_force_.has(rule_id_)) {
      apply_rule(out);
    } else {
      forward(out);
    }
    return true;
  }

  // Until `until_`, but no longer than the rule is in force.
  bool is_waiting(Output& out) const {
    if (!in_force_.has(rule_id_) || until_ <= Clock::now()) return false;
    out.wake = until_;
    return true;
  }

  const Rule* wants(Kind kind) {
    const Rule* const rule = in_force_.rule(kind);
    if (rule == nullptr) return nullptr;
    if (!rule->method.empty() && request_->message.method != rule->method) return nullptr;
    if (!request_->message.target.starts_with(rule->path)) return nullptr;
    return connection_.chosen(kind);
  }

  void apply_rule(Output& out) {
    HttpMessage& request = request_->message;
    if (wants(Kind::http_delay) != nullptr) {
      connection_.touch();
      until_ = Clock::now() + in_force_.delay();
      is_service_bypassed_ = pending_.empty();
      stage_ = Stage::delayed;
      return;
    }
    if (const Rule* const rule = wants(Kind::http_abort)) {
      refusal_ = {rule->status, rule->retry_after_s, rule->error_code};
      stage_ = Stage::awaiting_turn;
      return;
    }
    if (wants(Kind::response_loss) != nullptr) {
      forward(out);
      pending_.back().loss = rule_id_;
      return;
    }
    const Rule* const lie = connection_.chosen(Kind::rpc_answer);
    if (lie != nullptr && lie->is_stale && connection_.reads(*lie) && request.method == "GET" &&
        request.part == Part::done && !request.asks_for_upgrade) {
      remove_field(request_bytes_, "Accept-Encoding");
      forward(out);
      return expect_lie();
    }
    request.keeps_body = lie != nullptr && connection_.reads(*lie) && request.part == Part::body &&
                         request.content_length.value_or(0) <= kLongestCall;
    // An answer that is to be changed must come uncompressed, so the header waits for the body.
    // It cannot if the client may wait for the service first.
    if (request.keeps_body && request.accepts_compression && request.content_length &&
        !request.expects_continue) {
      stage_ = Stage::body;
    } else {
      forward(out);
    }
  }

  void expect_lie() {
    pending_.back().lie = rule_id_;
    pending_.back().call = std::move(request_->message.body);
    pending_.back().target = request_->message.target + request_->message.audience;
  }

  std::optional<FirstAnswers::Answer> lie_for(const Pending& asked, const HttpMessage& answer) {
    const Rule& lie = *in_force_.rule();
    if (lie.is_stale && answer.status != kFirstFinalStatus) return std::nullopt;
    if (lie.is_stale && asked.call.empty())
      return in_force_.first_answers().instead_of(asked.target,
                                                  {answer.body, validators_of(answer_bytes_)});
    std::optional<std::string> told =
        lie.is_stale
            ? with_first_results(asked.target, asked.call, answer.body, in_force_.stale_calls())
            : with_result(asked.call, answer.body, lie.method, lie.result);
    if (!told) return std::nullopt;
    return FirstAnswers::Answer{*std::move(told)};
  }

  void release_request(Output& out) {
    if (std::exchange(is_request_held_, false)) out.to_service += request_bytes_;
    is_service_bypassed_ = false;
  }

  void forward(Output& out) {
    release_request(out);
    const HttpMessage& request = request_->message;
    Pending& pending = pending_.emplace_back();
    pending.is_head = request.method == "HEAD";
    pending.is_connect = request.method == "CONNECT";
    pending.may_switch = pending.is_connect || request.asks_for_upgrade;
    stage_ = request.part == Part::done ? Stage::between : Stage::body;
  }

  bool read_body(std::string_view& bytes, Output& out) {
    HttpMessage& request = request_->message;
    if (!bytes.empty()) {
      (is_request_held_ ? request_bytes_ : out.to_service) += take(bytes, request_->read(bytes));
    }
    if (request.part == Part::invalid) {
      stop_reading(out);
      return false;
    }
    const bool is_done = request.part == Part::done;
    if (request.keeps_body) {
      request.keeps_body = in_force_.has(rule_id_) && may_be_rpc(request.body) &&
                           (!is_done || calls(request.body, in_force_.rule()->method));
      if (!request.keeps_body) std::string().swap(request.body);
    }
    if (is_request_held_ && (is_done || !request.keeps_body)) {
      if (request.keeps_body) remove_field(request_bytes_, "Accept-Encoding");
      forward(out);
      std::string().swap(request_bytes_);
    }
    if (!is_done) return false;
    if (request.keeps_body && !pending_.empty()) expect_lie();
    stage_ = Stage::between;
    return true;
  }

  // Begins to answer in the service's stead.
  void refuse(Output& out) {
    HttpMessage& request = request_->message;
    if (request.expects_continue && request.part == Part::body && !request.is_http10) {
      out.to_client += "HTTP/1.1 100 Continue\r\n\r\n";
    }
    request.keeps_body = !refusal_.error_code.empty();  // for the ids of its calls
    is_request_held_ = false;
    is_service_bypassed_ = true;
    stage_ = Stage::discarded;
  }

  bool discard_body(std::string_view& bytes, Output& out) {
    HttpMessage& request = request_->message;
    if (request.part == Part::body && !bytes.empty()) take(bytes, request_->read(bytes));
    request.keeps_body = request.keeps_body && may_be_rpc(request.body);
    if (request.part == Part::body) return false;
    out.closes = !request.keeps_alive || request.part == Part::invalid;
    std::string answer = empty_answer(refusal_.status, request.is_http10, !out.closes);
    if (refusal_.retry_after_s > 0)
      set_field(answer, "Retry-After", std::to_string(refusal_.retry_after_s));
    if (!refusal_.error_code.empty() && request.method != "HEAD") {
      set_field(answer, "Content-Type", "application/json");
      set_body(answer, error_body(std::exchange(request.body, {}), refusal_.error_code));
    }
    out.to_client += answer;
    stage_ = Stage::between;
    return true;
  }

  // Whether only the fault left the service without requests. Then its timeout is not the client's
  // business.
  bool is_service_idle() const { return is_service_bypassed_ && pending_.empty(); }

  void begin_answer(std::string_view& bytes, Output& out) {
    out.to_client += take_empty_lines(bytes);
    if (bytes.empty()) return;
    if (pending_.empty()) return stop_reading(out);
    answer_ = HttpReader::of_answer(pending_.front().is_head);
    answer_->message.keeps_body = !pending_.front().lie.empty();
    is_answer_held_ =
        answer_->message.keeps_body || !pending_.front().loss.empty() || in_force_.is_draining();
  }

  void read_answer(std::string_view& bytes, Output& out) {
    HttpMessage& answer = answer_->message;
    const bool was_in_header = answer.part == Part::header;
    (is_answer_held_ ? answer_bytes_ : out.to_client) += take(bytes, answer_->read(bytes));
    if (answer.part == Part::header) return;
    const bool is_tunnel = answer.status == kSwitchingProtocols ||
                           (pending_.front().is_connect && answer.status / 100 == 2);
    if (answer.part == Part::invalid || is_tunnel) return stop_reading(out);
    if (was_in_header && answer.status >= kFirstFinalStatus && !pending_.front().loss.empty() &&
        in_force_.has(pending_.front().loss)) {
      connection_.touch();
      out.closes = true;
      return;
    }
    // After the revert, the client's next connection goes straight to the service.
    if (was_in_header && is_answer_held_ && in_force_.is_draining() && answer.keeps_alive &&
        answer.status >= kFirstFinalStatus && pending_.size() == 1 && stage_ == Stage::between) {
      set_field(answer_bytes_, "Connection", "close");
      is_last_answer_ = true;
    }
    if (answer.keeps_body) {
      answer.keeps_body = in_force_.has(pending_.front().lie) && may_be_rpc(answer.body) &&
                          answer_bytes_.size() <= 2 * kLongestCall;
    }
    if (!answer.keeps_body) release_answer(out);
    if (answer.part == Part::done) end_answer(out);
  }

  void release_answer(Output& out) {
    if (!std::exchange(is_answer_held_, false)) return;
    out.to_client += answer_bytes_;
    std::string().swap(answer_bytes_);
  }

  void end_answer(Output& out) {
    const HttpMessage& answer = answer_->message;
    if (answer.keeps_body && in_force_.has(pending_.front().lie)) {
      if (const auto told = lie_for(pending_.front(), answer)) {
        connection_.touch();
        set_body(answer_bytes_, told->text, told->validators);
      }
    }
    release_answer(out);
    if (answer.status >= kFirstFinalStatus) pending_.pop_front();
    answer_.reset();
    out.closes = is_last_answer_;
  }

  // From here on the bytes pass, whatever they mean.
  void stop_reading(Output& out) {
    release_request(out);
    release_answer(out);
    out.is_last = true;
  }

  Connection& connection_;
  InForce& in_force_;
  Stage stage_ = Stage::between;
  std::unique_ptr<HttpReader> request_;
  std::string request_bytes_;     // its header, and as much of its body as is held
  bool is_request_held_ = false;  // the service has none of it yet
  std::string rule_id_;           // in force when the request began
  Clock::time_point until_{};
  Refusal refusal_;
  bool is_service_bypassed_ = false;  // it did not get the last request
  std::deque<Pending> pending_;
  std::unique_ptr<HttpReader> answer_;  // null between answers
  std::string answer_bytes_;            // while it is held
  bool is_answer_held_ = false;
  bool is_last_answer_ = false;
};

}  // namespace

std::unique_ptr<Filter> http_filter(Connection& connection) {
  return std::make_unique<HttpFilter>(connection);
}

}  // namespace chokepoint::proxy
