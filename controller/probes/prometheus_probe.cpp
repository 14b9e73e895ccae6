#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "base/secrets.h"
#include "controller/probes/http_client.h"
#include "controller/probes/kinds.h"
#include "controller/probes/prometheus_answer.h"

namespace chokepoint::controller {
namespace {

class PrometheusAsker final : public Asker {
 public:
  PrometheusAsker(const v1::PrometheusProbe& probe, std::unique_ptr<HttpClient> client,
                  double timeout)
      : client_(std::move(client)), probe_(probe), timeout_(timeout) {}

  Answer ask() override {
    const Deadline deadline(timeout_);
    const HttpResponse answer = client_->send({}, deadline);
    if (!answer.failure.empty()) return deadline.missing(answer.failure);
    constexpr int kOk = 200;
    if (answer.status != kOk) {  // with an error in JSON, if it is Prometheus that speaks
      const auto said = series_values(answer.body);
      return deadline.missing(fmt::format("status {}: {}", answer.status,
                                          said ? "a value all the same" : said.error().message));
    }
    if (answer.is_cut) return deadline.missing("the answer is longer than a MiB");
    const auto all = series_values(answer.body);
    Answer result = all ? evaluate(*all, deadline) : deadline.missing(all.error().message);
    if (result.is_good) return result;
    const auto shows_violation = [this](const SeriesValue& one) {
      return !std::isnan(one.value) && !violation(one.value).empty();
    };
    // Only the owner can say that a lack of data is a failure.
    if (all && probe_.no_data() != "fail")
      result.is_missing = std::ranges::none_of(*all, shows_violation);
    return result;
  }

 private:
  bool passes_without_data() const {
    return probe_.no_data().empty() ? !probe_.has_at_least() : probe_.no_data() == "pass";
  }

  // Empty for a value within the limits.
  std::string violation(double value) const {
    if (std::isnan(value)) return passes_without_data() ? "" : "the value is not a number";
    if (probe_.has_at_least() && value < probe_.at_least()) {
      return fmt::format("{}, less than {}", value, probe_.at_least());
    }
    if (probe_.has_at_most() && value > probe_.at_most()) {
      return fmt::format("{}, more than {}", value, probe_.at_most());
    }
    return "";
  }

  Answer evaluate(const std::vector<SeriesValue>& all, const Deadline& deadline) const {
    if (all.empty() && !passes_without_data()) return deadline.bad("the query gives nothing");
    const auto violates = [this](const SeriesValue& one) { return !violation(one.value).empty(); };
    if (const auto first = std::ranges::find_if(all, violates); first != all.end()) {
      if (all.size() == 1) return deadline.bad(violation(first->value));
      return deadline.bad(fmt::format("{} of {} series fail, such as {}: {}",
                                      std::ranges::count_if(all, violates), all.size(),
                                      first->labels, violation(first->value)));
    }
    const auto is_nan = [](const SeriesValue& one) { return std::isnan(one.value); };
    Answer answer = deadline.good(all.size() == 1 ? fmt::format("{}", all.front().value)
                                                  : fmt::format("{} series", all.size()));
    answer.is_assumed =
        probe_.no_data().empty() && (all.empty() || std::ranges::any_of(all, is_nan));
    return answer;
  }

  std::unique_ptr<HttpClient> client_;
  v1::PrometheusProbe probe_;
  double timeout_;
};

}  // namespace

Result<std::unique_ptr<Asker>> make_prometheus_asker(const v1::PrometheusProbe& probe,
                                                     double timeout) {
  if (!probe.has_at_least() && !probe.has_at_most()) {
    return Error{.code = Code::invalid_input,
                 .message = "a probe of Prometheus has no bound, so nothing could fail",
                 .hint = "write 'at_least: 1'"};
  }
  Result<Url> url = parse_url(probe.url());
  if (!url) return url.error();
  if (url->target.find('?') != std::string::npos) {
    return Error{
        .code = Code::invalid_input,
        .message = fmt::format("'{}' is a query already", one_line(mask_secrets(probe.url()))),
        .hint = "'url' is that of the server; the question goes into 'query'"};
  }
  while (url->target.ends_with('/')) url->target.pop_back();
  url->target += "/api/v1/query?query=" + percent_encoded(probe.query());
  auto client = HttpClient::create(*std::move(url), client_settings(probe));
  if (!client) return client.error();
  return std::unique_ptr<Asker>(
      std::make_unique<PrometheusAsker>(probe, *std::move(client), timeout));
}

}  // namespace chokepoint::controller
