#include "analysis/judge/usual.h"

#include <algorithm>
#include <cmath>
#include <cstddef>

#include "analysis/judge/record/statements.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/judge/time_spans.h"

namespace chokepoint::sim {

double Usual::failed_share(const std::string& capability) const {
  const auto share = failed_shares.find(capability);
  return share == failed_shares.end() ? 0 : share->second;
}

bool Usual::explains_delay(const v1::Measure& delay, double horizon_s) const {
  const auto usual = queue_delays_s.find(delay.subject());
  return usual != queue_delays_s.end() &&
         delay.value() <= kClearFactor * usual->second * std::max(1.0, horizon_s / length_s);
}

Usual usual_of(const v1::Scenario& design, const v1::RunRecord& calm) {
  Usual usual{.length_s = calm.horizon_s(), .seed = calm.seed()};
  for (const v1::Measure& measure : calm.measures()) {
    if (measure.name() == findings::kMessageDelay && measure.value() > kDefaultRto)
      usual.queue_delays_s[measure.subject()] = measure.value();
  }
  for (const auto& [name, spec] : design.capabilities()) {
    const RequestLedger requests(calm, name);
    if (const double lost_s = requests.lost_s().value_or(0); lost_s > 0) {
      usual.failed_shares[name] = lost_s / calm.horizon_s();
      usual.courses[name] = {calm.samples().step_s(), requests.lost_by_sample()};
    }
    if (missed_p95_of_run(calm, name, spec.slo())) usual.slow_p95_s[name] = usual_p95(calm, name);
  }
  for (const v1::Outage& outage : calm.outages())
    usual.courses[outage.capability()].outages.push_back({outage.from_s(), outage.to_s()});
  return usual;
}

bool has_other_cause(const v1::Scenario& design, const v1::Outage& outage) {
  return std::ranges::any_of(outage.links(), [&](const v1::Link& link) {
    const auto fault = design.faults().find(link.subject());
    const bool is_triggered = fault != design.faults().end() && fault->second.has_when();
    return link.causes().empty() && (link.scope() != "fault" || is_triggered);
  });
}

std::vector<TimeSpan> unrelated_outages(const v1::RunRecord& record, const std::string& capability,
                                        const Usual& usual) {
  const auto course = usual.courses.find(capability);
  if (course == usual.courses.end() || usual.seed != record.seed()) return {};
  std::vector<TimeSpan> spans = course->second.outages;
  const double faults_from_s = span_of_faults(record, 0).from_s;
  std::erase_if(spans, [&](const TimeSpan& span) {
    return span.from_s <= faults_from_s && span.to_s >= usual.length_s;
  });
  return spans;
}

AddedLoss::AddedLoss(const v1::RunRecord& record, const std::string& capability, const Usual& usual)
    : record_(record),
      capability_(capability),
      usual_(usual),
      requests_(record, capability),
      lost_s_(requests_.lost_by_sample()),
      resolution_s_(requests_.resolution_s()),
      usual_share_(usual.failed_share(capability)) {
  const auto course = usual.courses.find(capability);
  if (course == usual.courses.end() || course->second.lost_s.empty()) return;
  // The outages of another seed come at other times, or not at all.
  if (usual.seed == record.seed() || course->second.outages.empty()) {
    course_ = &course->second;
    return;
  }
  for (const TimeSpan& outage : course->second.outages)
    usual_share_ = std::max(0.0, usual_share_ - ((outage.to_s - outage.from_s) / usual.length_s));
}

double AddedLoss::usual_in(TimeSpan span) const {
  if (course_ == nullptr || span.to_s > usual_.length_s)
    return usual_share_ * (span.to_s - span.from_s);
  const double step_s = course_->step_s;
  double seconds = 0;
  for (auto sample = static_cast<std::size_t>(span.from_s / step_s);
       sample < course_->lost_s.size(); ++sample) {
    const double from_s = static_cast<double>(sample) * step_s;
    const double to_s = std::min(from_s + step_s, usual_.length_s);
    if (from_s >= span.to_s) break;
    seconds += course_->lost_s[sample] *
               (std::min(to_s, span.to_s) - std::max(from_s, span.from_s)) / (to_s - from_s);
  }
  return seconds;
}

AddedLoss::Sum AddedLoss::sum_in(TimeSpan span, const std::vector<TimeSpan>& but_for) const {
  Sum sum;
  double anyway_s = 0;
  const double step_s = record_.samples().step_s();
  const double first = step_s > 0 ? std::max(0.0, span.from_s / step_s) : 0;
  for (auto sample = static_cast<std::size_t>(first); sample < lost_s_.size(); ++sample) {
    const TimeSpan own = {requests_.start_of(sample),
                          std::min(record_.horizon_s(), requests_.start_of(sample + 1))};
    if (own.from_s >= std::min(span.to_s, own.to_s)) break;
    // Requests that hang fail in the sample after an outage.
    const auto touches = [&](const TimeSpan& other) {
      return other.from_s < own.to_s && own.from_s < other.to_s + step_s;
    };
    if (std::ranges::any_of(but_for, touches)) continue;
    sum.length_s += own.to_s - own.from_s;
    sum.added_s += lost_s_[sample];
    anyway_s += usual_in(own);
  }
  sum.added_s -= anyway_s;
  // Both runs have an error. That of a shorter one is scaled up with its share.
  const double scale = usual_.length_s > 0 ? std::max(1.0, sum.length_s / usual_.length_s) : 1;
  const double error_s = std::hypot(error_of_lost_time(anyway_s, resolution_s_),
                                    scale * error_of_lost_time(anyway_s / scale, resolution_s_));
  if (sum.added_s <= kStandardErrors * error_s) sum.added_s = 0;
  return sum;
}

double AddedLoss::share_in(TimeSpan span, const std::vector<TimeSpan>& but_for) const {
  const Sum sum = sum_in(span, but_for);
  return sum.length_s > 0 ? sum.added_s / sum.length_s : 0;
}

double AddedLoss::block_s() const { return std::max(kErrorWindow, record_.samples().step_s()); }

double AddedLoss::end_of_event_s() const {
  double until_s = span_of_faults(record_, 0).to_s;
  for (const auto* periods : {&record_.outages(), &record_.degradations()}) {
    for (const v1::Outage& one : *periods) {
      if (one.capability() == capability_ &&
          std::ranges::contains(one.links(), "fault", &v1::Link::scope))
        until_s = std::max(until_s, one.to_s());
    }
  }
  double from_s = until_s;
  while (from_s < std::min(record_.horizon_s(), until_s + kSlowRecovery)) {
    const double to_s = from_s + block_s();
    if (share_in({from_s, to_s}) > std::max(usual_share_, kSustainedErrorShare)) until_s = to_s;
    from_s = to_s;
  }
  return until_s + kErrorWindow;
}

double AddedLoss::seconds() const {
  const TimeSpan faults = span_of_faults(record_, 0);
  const double until_s = end_of_event_s();
  const double block_s = this->block_s();
  // The noise of a long fault must not hide a short time of many errors.
  double of_blocks_s = 0;
  for (int block = 0; faults.from_s + (block * block_s) < until_s; ++block) {
    const double from_s = block_s * (std::floor(faults.from_s / block_s) + block);
    const Sum sum = sum_in({from_s, from_s + block_s});
    if (sum.added_s > std::max(usual_share_, kSustainedErrorShare) * sum.length_s)
      of_blocks_s += sum.added_s;
  }
  return std::max(of_blocks_s, sum_in({faults.from_s, until_s}).added_s);
}

}  // namespace chokepoint::sim
