#include "agents/faults/service_rule.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>

#include "agents/faults/driver.h"
#include "agents/faults/timed_rules.h"
#include "agents/system/network.h"
#include "scenarios/model/http_errors.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"

namespace chokepoint::agents {
namespace {

using proxy::Kind;

std::string duration(double seconds) { return exact_duration(seconds); }

std::string around(double delay, double jitter) {
  return jitter > 0 ? fmt::format("{} +- {}", duration(delay), duration(jitter)) : duration(delay);
}

std::string of(double share) { return format_quantity(share, v1::UNIT_RATIO); }

Status check_jitter(double delay, double jitter) {
  if (jitter <= delay) return Ok{};
  return Error{.code = Code::invalid_input,
               .message = "a jitter above the delay would let answers go before they came"};
}

Status check_speaks(const v1::ServiceTarget& target, const std::string& service,
                    const std::string& wanted) {
  constexpr std::uint32_t kHttpsPort = 443;
  if (wanted == "http" && target.port() == kHttpsPort && !target.address().empty()) {
    return Error{.message = fmt::format("{} uses TLS, which agents do not intercept", service),
                 .hint = kInsteadOfTls};
  }
  if (target.speaks() == wanted) return Ok{};
  return Error{
      .code = Code::invalid_input,
      .message = fmt::format("{} speaks {}, not {}", service, target.speaks(), wanted),
      .hint = fmt::format(
          "for another protocol, such as a database's, make it down or slow instead; only if it "
          "does speak {0}, write 'speaks: {0}' in the agent's configuration{1}",
          wanted, wanted == "http" ? ", or add --http COMPONENT to enrol or --local" : "")};
}

void set_directions(proxy::Rule& rule, v1::Direction direction) {
  rule.up = goes_in(direction);
  rule.down = goes_out(direction);
}

std::string text_of(v1::Direction direction) {
  if (direction == v1::DIRECTION_IN) return "to";
  return direction == v1::DIRECTION_OUT ? "from" : "to and from";
}

std::string requests(const std::string& method, const std::string& path) {
  return fmt::format("{} requests{}", method.empty() ? "all" : method,
                     path.empty() ? "" : " to " + path);
}

Status fill(const v1::StreamDelay& fault, ServiceRule& made) {
  made.rule.kind = Kind::delay;
  set_directions(made.rule, fault.direction());
  made.rule.delay_s = fault.delay();
  made.rule.jitter_s = fault.jitter();
  made.rule.share = fault.share();
  made.plan = fmt::format("hold what goes {} {} for {}, in {} of its connections",
                          text_of(fault.direction()), made.service,
                          around(fault.delay(), fault.jitter()), of(fault.share()));
  return check_jitter(fault.delay(), fault.jitter());
}

Status fill(const v1::StreamBandwidth& fault, ServiceRule& made) {
  made.rule.kind = Kind::bandwidth;
  set_directions(made.rule, fault.direction());
  made.rule.bytes_per_s = fault.rate();
  made.rule.share = fault.share();
  made.plan = fmt::format("let no more than {} go {} {}, over {} of its connections together",
                          format_quantity(fault.rate(), v1::UNIT_BANDWIDTH),
                          text_of(fault.direction()), made.service, of(fault.share()));
  return Ok{};
}

Status fill(const v1::ConnectionReset& fault, ServiceRule& made) {
  made.rule.kind = Kind::reset;
  made.rule.delay_s = fault.wait();
  made.rule.share = fault.share();
  made.plan = fmt::format("reset {} of the connections of {}, {} after they were accepted",
                          of(fault.share()), made.service, duration(fault.wait()));
  return Ok{};
}

Status fill(const v1::HttpDelay& fault, ServiceRule& made) {
  made.rule.kind = Kind::http_delay;
  made.rule.delay_s = fault.delay();
  made.rule.jitter_s = fault.jitter();
  made.rule.share = fault.share();
  made.rule.method = fault.method();
  made.rule.path = fault.path();
  made.plan = fmt::format("hold {} of {} of {} for {}", of(fault.share()),
                          requests(fault.method(), fault.path()), made.service,
                          around(fault.delay(), fault.jitter()));
  return check_jitter(fault.delay(), fault.jitter());
}

Status fill(const v1::HttpAbort& fault, ServiceRule& made) {
  made.rule.kind = Kind::http_abort;
  made.rule.status = fault.status();
  made.rule.share = fault.share();
  made.rule.method = fault.method();
  made.rule.path = fault.path();
  made.plan = fmt::format("answer {} of {} of {} with {}", of(fault.share()),
                          requests(fault.method(), fault.path()), made.service, fault.status());
  made.rule.retry_after_s = static_cast<unsigned>(std::ceil(fault.retry_after()));
  if (fault.has_retry_after())
    made.plan += fmt::format(", Retry-After: {}", made.rule.retry_after_s);
  if (fault.has_rpc_error() || fault.status() == kErrorInBodyStatus) {
    constexpr double kInternalError = -32603;  // of JSON-RPC 2.0
    made.rule.error_code =
        std::to_string(std::lround(fault.has_rpc_error() ? fault.rpc_error() : kInternalError));
    made.plan += fmt::format(", and the error {} in the body", made.rule.error_code);
  }
  if (is_error_status(fault.status())) return Ok{};
  return Error{.message = fmt::format("status {} is not an error", fault.status()),
               .hint = "write 400 to 599, or 200 for an error in the body"};
}

Status fill(const v1::ResponseLoss& fault, ServiceRule& made) {
  made.rule.kind = Kind::response_loss;
  made.rule.share = fault.share();
  made.plan = fmt::format("let {} execute all requests, and lose {} of its answers", made.service,
                          of(fault.share()));
  return Ok{};
}

// Empty for stale answers.
Result<v1::FalseResult> allowed_lie(const v1::RpcAnswer& fault, const ServiceRule& made) {
  if (!fault.stale() && fault.false_result().empty())
    return Error{.message = "'false_result' is missing",
                 .hint = "name one, or write 'stale: true'"};
  if (!fault.stale())
    return allowed(made.target.false_results(), fault.false_result(), "false result");
  if (made.target.stale()) return v1::FalseResult();
  return Error{.code = Code::denied,
               .message = fmt::format("this host does not allow stale answers of {}", made.service),
               .hint = "write 'stale: true' at the service in the agent's configuration"};
}

Status fill(const v1::RpcAnswer& fault, ServiceRule& made) {
  const Result<v1::FalseResult> told = allowed_lie(fault, made);
  if (!told) return told.error();
  for (const std::string& reader : fault.readers()) {
    if (const Result<Network> network = parse_network(reader); !network) return network.error();
  }
  made.rule.kind = Kind::rpc_answer;
  made.rule.method = told->method();
  made.rule.result = told->result();
  made.rule.is_stale = fault.stale();
  made.rule.reads = {made.target.reads().begin(), made.target.reads().end()};
  made.rule.writes = {made.target.writes().begin(), made.target.writes().end()};
  made.rule.readers = {fault.readers().begin(), fault.readers().end()};
  made.rule.share = fault.share();
  made.plan =
      fmt::format("tell {} that {} gave {}, in {} of its requests",
                  made.rule.readers.empty() ? "everybody"
                                            : fmt::format("{}", fmt::join(made.rule.readers, ", ")),
                  fault.stale() ? "each call" : told->method(),
                  fault.stale() ? "its first result again" : told->result(), of(fault.share()));
  return Ok{};
}

Status fill(const v1::DnsAnswer& fault, ServiceRule& made) {
  made.rule.kind = Kind::dns_answer;
  made.rule.answer = fault.answer();
  made.rule.address = made.target.false_address();
  made.rule.names = {fault.names().begin(), fault.names().end()};
  made.rule.delay_s = fault.delay();
  made.rule.share = fault.share();
  if (fault.answer() == "wrong" && made.rule.address.empty()) {
    return Error{.code = Code::denied,
                 .message = fmt::format("{} has no false address", made.service),
                 .hint = "write 'false_address' in the agent's configuration"};
  }
  if ((fault.answer() == "slow") != (fault.delay() > 0)) {
    return Error{.code = Code::invalid_input,
                 .message = "'delay' and 'answer: slow' belong together"};
  }
  made.plan = fmt::format(
      "answer {} of the queries for {} with: {}", of(fault.share()),
      made.rule.names.empty() ? "all names" : fmt::format("{}", fmt::join(made.rule.names, ", ")),
      fault.answer() == "wrong"  ? made.rule.address
      : fault.answer() == "slow" ? "the truth, after " + duration(fault.delay())
                                 : fault.answer());
  return Ok{};
}

template <class Fault>
Result<ServiceRule> made_of(const v1::AgentConfig& config, const Fault& fault,
                            const std::string& speaks) {
  const auto target = allowed(config.services(), fault.service(), "service");
  if (!target) return target.error();
  if (!speaks.empty()) {
    if (Status fits = check_speaks(*target, fault.service(), speaks); !fits) return fits.error();
  }
  ServiceRule made{.service = fault.service(), .target = *target, .rule = {}, .plan = {}};
  if (Status filled = fill(fault, made); !filled) return filled.error();
  if constexpr (requires { fault.keeps_idle(); }) made.closes_idle = !fault.keeps_idle();
  return made;
}

}  // namespace

Result<ServiceRule> service_rule(const v1::AgentConfig& config, const v1::PrimitiveFault& fault) {
  switch (fault.kind_case()) {
    case v1::PrimitiveFault::kStreamDelay:
      return made_of(config, fault.stream_delay(), "");
    case v1::PrimitiveFault::kStreamBandwidth:
      return made_of(config, fault.stream_bandwidth(), "");
    case v1::PrimitiveFault::kConnectionReset:
      return made_of(config, fault.connection_reset(), "");
    case v1::PrimitiveFault::kHttpDelay:
      return made_of(config, fault.http_delay(), "http");
    case v1::PrimitiveFault::kHttpAbort:
      return made_of(config, fault.http_abort(), "http");
    case v1::PrimitiveFault::kResponseLoss:
      return made_of(config, fault.response_loss(), "http");
    case v1::PrimitiveFault::kRpcAnswer:
      return made_of(config, fault.rpc_answer(), "http");
    case v1::PrimitiveFault::kDnsAnswer:
      return made_of(config, fault.dns_answer(), "dns");
    default:
      return Error{.code = Code::invalid_input, .message = "no fault on a service"};
  }
}

}  // namespace chokepoint::agents
