#include "import/repository/choice.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "import/repository/candidate.h"
#include "import/repository/render.h"
#include "import/repository/unit.h"
#include "scenarios/model/products.h"

namespace chokepoint::import::repository {
namespace {

// A root that builds a cluster on machines installs a few manifests as its add-ons.
bool is_add_on(const Unit& unit, const std::vector<Unit>& all) {
  if (unit.source.format != Format::manifests) return false;
  return std::ranges::any_of(all, [&](const Unit& root) {
    const auto is_named = [&](const Path& file) {
      return root.letters.contains(letters_of(file.filename().string()));
    };
    return root.source.format == Format::terraform && !root.is_part && root.has_compute &&
           !root.has_cluster && root.workloads.size() > 4 * unit.workloads.size() &&
           is_below(unit.source.folder, root.source.folder) &&
           std::ranges::any_of(unit.source.files, is_named);
  });
}

// Pods that never pull their image run on a laptop, if the cloud runs the services.
bool is_local_copy(const Unit& unit, const std::vector<Unit>& all) {
  const auto runs_services = [](const Unit& other) { return other.has_services && !other.is_part; };
  const auto never_pulls = [](const Path& file) {
    return content_of(file).contains("imagePullPolicy: Never");
  };
  return unit.source.format == Format::manifests && std::ranges::any_of(all, runs_services) &&
         std::ranges::any_of(unit.source.files, never_pulls);
}

constexpr const char* kProductionFirst = "production comes first";

// The regions of one system have the same resources.
bool differ_only_in_region(const Unit& one, const Unit& other) {
  return without_region(one.name) == without_region(other.name);
}

class Chooser {
 public:
  Chooser(const std::vector<Unit>& units, const Options& options)
      : units_(units), options_(options) {}

  Result<Choice> choose() && {
    if (const Status listed = list_candidates(); !listed) return listed.error();
    std::ranges::stable_sort(candidates_, precedes);
    choose_source_or_state();
    choose_platforms();
    weigh_gitops();
    std::ranges::stable_partition(candidates_,
                                  [this](const Candidate& one) { return fixed(one) == true; });
    for (const Candidate& candidate : candidates_) {
      if (const std::optional<bool> is_taken = fixed(candidate);
          is_taken ? *is_taken : accepts(candidate)) {
        chosen_.push_back(&candidate);
        choice_.chosen.push_back(candidate.unit);
        sizes_[candidate.platform()] += candidate.size();
        if (cluster_.empty()) cluster_ = candidate.environment().cluster;
      } else if (options_.units.empty() || candidate.wish >= Wish::below) {
        choice_.others.push_back(candidate.unit);
        if (is_eligible(candidate)) choice_.deployed.push_back(candidate.unit);
      }
    }
    if (const Status complete = check_selectors(); !complete) return complete.error();
    return std::move(choice_);
  }

 private:
  // Each --unit must add something, or the review would drop it without a word.
  Status check_selectors() const {
    if (options_.fixed_choice || chosen_.empty()) return Ok{};
    for (const std::string& wanted : options_.units) {
      const auto is_named = [&](const Candidate* one) { return one->selectors.contains(wanted); };
      if (std::ranges::any_of(chosen_, is_named)) continue;
      return Error{
          .message = fmt::format(
              "'{}' cannot be read together with '{}', because they describe the same system",
              wanted, chosen_.front()->unit->name)};
    }
    return Ok{};
  }

  // Nothing if the usual rules decide.
  std::optional<bool> fixed(const Candidate& one) const {
    if (!options_.fixed_choice || !is_eligible(one)) return std::nullopt;
    return options_.fixed_choice->takes(one.unit->id());
  }

  static Wish wish_for(const Unit& unit, const std::string& wanted) {
    const auto is_inside = [&](const std::string& name) {
      return name == wanted || wanted == "." || name.starts_with(wanted + "/");
    };
    if (unit.name == wanted) return Wish::exact;
    if (unit.is_part) return Wish::none;
    if (is_inside(unit.name) || (!unit.root.empty() && is_inside(unit.root)) ||
        std::ranges::any_of(unit.parents, is_inside))
      return Wish::below;
    return unit.environment.label == wanted || unit.environment.cluster == wanted ? Wish::below
                                                                                  : Wish::none;
  }

  Status list_candidates() {
    std::map<const Unit*, Wish> wishes;
    std::map<const Unit*, std::set<std::string>> selectors;
    bool names_environment = false;
    for (const std::string& wanted : options_.units) {
      bool is_found = false;
      for (const Unit& unit : units_) {
        const auto stands_for_it = [&](const Unit& other) {
          return !other.is_part && !unit.variant_of.empty() && other.variant_of == unit.variant_of;
        };
        Wish wish = wish_for(unit, wanted);
        // The folder of a Terraform root means the best of its variable files.
        if (wish == Wish::exact && unit.is_part && unit.is_default && unit.is_cloud() &&
            std::ranges::any_of(units_, stands_for_it)) {
          wish = Wish::none;
        }
        wishes[&unit] = std::max(wishes[&unit], wish);
        if (wish != Wish::none) selectors[&unit].insert(wanted);
        is_found |= wish != Wish::none;
        names_environment |= unit.environment.label == wanted || unit.environment.cluster == wanted;
      }
      if (!is_found) {
        return Error{.code = Code::not_found,
                     .message = fmt::format("there is no unit or environment '{}'", wanted)};
      }
    }
    std::map<std::tuple<int, std::string, std::string>, std::size_t> groups;
    const auto group_of = [&](const Candidate& one) -> std::size_t& {
      return groups[{one.platform(), one.environment().cluster, one.environment().label}];
    };
    for (const Unit& unit : units_) {
      Wish wish = wishes[&unit];
      if (unit.is_part && wish == Wish::none) continue;
      const Environment& environment = unit.environment;
      if (wish == Wish::none && names_environment && !environment.is_clear &&
          environment.stage != Stage::production) {
        wish = Wish::shared;
      }
      Candidate& one = candidates_.emplace_back(Candidate{
          &unit, wish,
          options_.preferred.contains(unit.name) || options_.preferred.contains(unit.id())});
      one.selectors = selectors[&unit];
      for (const Workload& workload : unit.workloads) {
        const std::string chart = unit.source.folder.filename().string() + "-";
        const bool is_of_chart = unit.source.format == Format::chart && !unit.is_managed &&
                                 workload.name.starts_with(chart);
        one.workloads.push_back({&workload, without_stage(workload.name),
                                 is_of_chart ? workload.name.substr(chart.size()) : ""});
      }
      if (!environment.label.empty()) group_of(one) += one.size();
    }
    for (Candidate& one : candidates_) one.group_size = group_of(one);
    return Ok{};
  }

  void choose_source_or_state() {
    for (Candidate& root : candidates_) {
      for (Candidate& state : candidates_) {
        if (!root.unit->states.contains(state.unit->name)) continue;
        const bool takes_state =
            state.wish == root.wish ? !options_.why_states.empty() : state.wish > root.wish;
        (takes_state ? root : state).is_replaced = true;
      }
    }
  }

  bool is_eligible(const Candidate& one) const {
    if (one.is_replaced) return false;
    if (!options_.units.empty() && one.wish == Wish::none) return false;
    return !one.unit->is_unlisted || one.wish == Wish::exact ||
           (one.wish == Wish::below && !one.unit->parents.empty());
  }

  bool is_beside_system(const Candidate& one) const {
    return one.wish == Wish::none &&
           (is_add_on(*one.unit, units_) || is_local_copy(*one.unit, units_));
  }

  // Compose usually runs a copy of the system for its developers.
  void choose_platforms() {
    std::size_t in_cluster = 0;
    std::size_t in_compose = 0;
    Stage compose_stage = Stage::example;
    Stage other_stage = Stage::example;
    bool has_cloud_services = false;
    bool is_compose_named = false;
    const bool is_wished = std::ranges::any_of(candidates_, [](const Candidate& one) {
      return one.wish >= Wish::below && !one.unit->is_cloud();
    });
    for (const Candidate& one : candidates_) {
      if (!is_eligible(one) || (is_wished && one.wish < Wish::below) || is_beside_system(one))
        continue;
      const Unit& unit = *one.unit;
      const Stage stage = one.environment().stage;
      if (unit.is_compose()) {
        in_compose = std::max(in_compose, one.size());
        compose_stage = std::max(compose_stage, stage);
        is_compose_named |= one.wish == Wish::exact;
      } else if (unit.is_kubernetes() ? one.size() > 0 : unit.has_services || unit.has_backends) {
        other_stage = std::max(other_stage, stage);
        if (stage == Stage::example) continue;
        if (unit.is_kubernetes()) in_cluster += one.size();
        has_cloud_services |= unit.has_services;
        has_cloud_backends_ |= unit.has_backends;
      }
    }
    has_cluster_ = in_cluster > 0;
    const bool is_replaced = has_cloud_services || has_cloud_backends_ || has_cluster_;
    const bool is_only_production =
        compose_stage == Stage::production && other_stage != Stage::production;

    // A few manifests beside a large project are rarely the system.
    const bool is_much_larger = !has_cloud_services && has_cluster_ &&
                                other_stage != Stage::production && in_compose > 4 * in_cluster + 8;
    uses_compose_ = !is_replaced || is_compose_named || is_much_larger ||
                    (is_only_production && !has_cloud_services && in_compose >= in_cluster);
    uses_compose_ &= !is_wished || in_compose > 0;
    uses_cluster_ = !uses_compose_ || in_compose == 0;
    has_cluster_ &= uses_cluster_;
  }

  // Where Flux, Argo CD or Helmfile deploys most applications, the others are leftovers.
  void weigh_gitops() {
    std::set<std::string> managed;
    std::set<std::string> others;
    for (const Candidate& one : candidates_) {
      if (!is_eligible(one) || !one.unit->is_kubernetes() || one.is_rehearsal()) continue;
      for (const Named& workload : one.workloads) {
        if (!is_platform_chart(workload.key))
          (one.unit->is_managed ? managed : others).insert(workload.key);
      }
    }
    std::erase_if(others, [&](const std::string& name) { return managed.contains(name); });
    is_managed_ = managed.size() > 2 && managed.size() >= others.size();
  }

  // An ingress controller is often installed by hand, before all else.
  bool is_leftover(const Candidate& one) const {
    const auto is_ingress = [](const Named& workload) {
      return product_in(workload.key).role == ProductRole::ingress;
    };
    return is_managed_ && one.unit->is_kubernetes() && !one.unit->is_managed &&
           !one.unit->is_observed && one.wish < Wish::below && one.size() > 0 &&
           std::ranges::none_of(one.workloads, is_ingress);
  }

  void add_reason(const std::string& reason) {
    std::vector<std::string>& reasons = choice_.reasons;
    if (std::ranges::contains(reasons, reason)) return;
    reasons.insert(reason == kProductionFirst ? reasons.begin() : reasons.end(), reason);
  }

  bool refuse(const std::string& reason) {
    add_reason(reason);
    return false;
  }

  bool accepts(const Candidate& one) {
    const Unit& unit = *one.unit;
    if (one.is_replaced && unit.source.format == Format::state)
      return refuse("a state or plan does not show edits of the source");
    if (!is_eligible(one)) {
      return options_.units.empty() && !unit.is_cloud() &&
             refuse("no kustomization lists the others");
    }
    if (one.wish != Wish::exact) {
      if (unit.is_compose() && !uses_compose_) return refuse("Compose is taken for a local copy");
      if (unit.is_kubernetes() && !uses_cluster_) return refuse("Compose has the whole system");
      if (is_beside_system(one)) {
        return refuse(is_add_on(unit, units_) ? "Terraform installs the manifests in its folder"
                                              : "pods that pull no image are a local copy");
      }
      if (has_cluster_ && unit.has_compute && !unit.has_cluster && replaces_cluster(one)) {
        return refuse("Kubernetes runs the system");
      }
      if (one.wish < Wish::below && one.is_rehearsal() && !needs_rehearsal(one)) {
        const bool has_production =
            !chosen_.empty() && chosen_.front()->environment().stage == Stage::production;
        return refuse(has_production ? kProductionFirst
                                     : "tests, examples and development come last");
      }
    }
    if (is_leftover(one)) return refuse("no application deploys the others");
    const std::string& cluster = one.environment().cluster;
    const bool is_elsewhere = !cluster.empty() && !cluster_.empty() && cluster != cluster_ &&
                              !are_wanted_together(one, *first_of_cluster());
    const Candidate* original = is_elsewhere ? first_of_cluster() : original_of(one);
    if (original == nullptr) return true;
    const Environment& kept = original->environment();
    if (kept.stage < one.environment().stage && original->is_deployed())
      return refuse("what Flux or Argo CD deploys comes first");
    if (kept.stage != one.environment().stage) {
      return refuse(kept.stage == Stage::production ? kProductionFirst
                                                    : "tests, examples and development come last");
    }
    if (one.size() > 0) choice_.rivals.push_back(&unit);
    const bool is_tie =
        is_elsewhere ? one.order() == original->order() || one.group_size == original->group_size
                     : one.merit() == original->merit();
    if (is_tie) return refuse("of equal copies, only one");
    return refuse(is_elsewhere ? "one cluster at a time" : "of several copies, the most complete");
  }

  // Whether a cloud unit adds nothing to what Kubernetes runs: it has only machines, or services
  // and a network beside a unit with a cluster, or it names most workloads of a unit.
  bool replaces_cluster(const Candidate& one) const {
    constexpr std::size_t kShortestName = 6;
    const Unit& unit = *one.unit;
    if (unit.is_other_platform || (!unit.has_services && !unit.has_backends)) return true;
    return std::ranges::any_of(candidates_, [&](const Candidate& other) {
      if (unit.has_services && unit.has_network && other.unit->has_cluster &&
          other.unit->has_network) {
        return true;
      }
      if (!other.unit->is_kubernetes()) return false;
      const auto named = std::ranges::count_if(other.workloads, [&](const Named& workload) {
        const std::string name = letters_of(workload.key);
        return name.size() >= kShortestName && unit.letters.contains(name);
      });
      return named >= 2 && named * 2 >= std::ssize(other.workloads);
    });
  }

  // Without production, the best stage that there is stands in for it.
  bool needs_rehearsal(const Candidate& one) {
    const Stage stage = one.environment().stage;
    bool has_its_stage = false;
    for (const Candidate* other : chosen_) {
      if (other->size() == 0 && other->environment().stage == Stage::unspecified) continue;
      if (other->environment().is_clear && other->environment().stage > stage &&
          other->environment().stage != Stage::unspecified) {
        return false;
      }
      has_its_stage |= other->is_rehearsal();
    }
    if (stage == Stage::example) return chosen_.empty() || has_its_stage;
    return has_its_stage || stage == Stage::staging ||
           std::max(one.group_size, one.size()) >= sizes_[one.platform()];
  }

  const Candidate* first_of_cluster() const {
    return *std::ranges::find(chosen_, cluster_,
                              [](const Candidate* one) { return one->environment().cluster; });
  }

  // Whether equal names in these two mean that they are copies.
  static bool are_comparable(const Candidate& one, const Candidate& other) {
    if (one.platform() != other.platform()) return false;
    const std::string& label = one.environment().label;
    const std::string& other_label = other.environment().label;
    const bool are_environments = label != other_label && !label.empty() && !other_label.empty();
    // Templates for different services often use the same names.
    if (one.unit->is_cloud()) {
      return are_environments || (one.unit->has_network && other.unit->has_network &&
                                  !differ_only_in_region(*one.unit, *other.unit));
    }
    return !one.unit->is_managed || !other.unit->is_managed || label != other_label;
  }

  // The chosen unit of which this one is a copy, or null.
  const Candidate* original_of(const Candidate& one) const {
    std::vector<bool> is_known(one.size());
    const Candidate* closest = nullptr;
    std::size_t most = 0;
    for (const Candidate* other : chosen_) {
      const Environment& environment = one.environment();
      if (one.platform() != other->platform() || are_wanted_together(one, *other) ||
          share_variables(*one.unit, *other->unit))
        continue;
      if ((!one.unit->variant_of.empty() && one.unit->variant_of == other->unit->variant_of) ||
          are_alternatives(environment, other->environment())) {
        return other;
      }
      // An application gives the workloads of its chart other names.
      if (one.unit->source.format == Format::chart &&
          one.unit->is_managed != other->unit->is_managed &&
          one.unit->source.folder == other->unit->source.folder && one.wish != Wish::exact) {
        return other;
      }
      if (one.unit->has_cluster && other->unit->has_cluster && one.wish != Wish::exact &&
          !differ_only_in_region(*one.unit, *other->unit)) {
        return other;
      }
      if (!are_comparable(one, *other)) continue;
      if (are_other_installations(one, *other)) return other;
      std::size_t common = 0;
      for (std::size_t i = 0; i < one.size(); ++i) {
        const bool is_common = std::ranges::any_of(other->workloads, [&](const Named& theirs) {
          return is_same_workload(one, one.workloads[i], *other, theirs);
        });
        common += is_common ? 1 : 0;
        is_known[i] = is_known[i] || is_common;
      }
      if (common >= 2 && common >= other->size()) return other;
      if (common > most) closest = other;
      most = std::max(most, common);
    }
    const auto known = static_cast<std::size_t>(std::ranges::count(is_known, true));
    const bool is_other_form =
        closest != nullptr && (closest->unit->source.format != one.unit->source.format ||
                               closest->environment().label != one.environment().label);
    return known * 2 > one.size() || (is_other_form && known * 2 == one.size()) ? closest : nullptr;
  }

  const std::vector<Unit>& units_;
  const Options& options_;
  std::vector<Candidate> candidates_;
  std::vector<const Candidate*> chosen_;
  std::map<int, std::size_t> sizes_;  // chosen workloads, by platform
  std::string cluster_;
  bool is_managed_ = false;
  bool has_cluster_ = false;
  bool has_cloud_backends_ = false;
  bool uses_compose_ = true;
  bool uses_cluster_ = true;
  Choice choice_;
};

}  // namespace

Result<Choice> choose(const std::vector<Unit>& units, const Options& options) {
  return Chooser(units, options).choose();
}

}  // namespace chokepoint::import::repository
