#include "analysis/compare/days/target_samples.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <random>
#include <set>
#include <utility>

#include "analysis/play/event.h"

namespace chokepoint::sim {
namespace {

using Members = std::vector<std::size_t>;

double binomial(std::size_t all, std::size_t count) {
  double sets = count > all ? 0 : 1;
  for (std::size_t chosen = 0; chosen < std::min(all, count); ++chosen)
    sets = sets * static_cast<double>(all - chosen) / static_cast<double>(chosen + 1);
  return sets;
}

// All of them, or else at most `most` that form a cyclic design.
std::set<Members> sets_below(std::size_t all, std::size_t count, std::size_t most) {
  std::set<Members> sets;
  if (binomial(all, count) < static_cast<double>(most) + .5) {
    std::vector<int> is_chosen(all);
    std::fill_n(is_chosen.begin(), count, 1);
    do {
      Members members;
      for (std::size_t index = 0; index < all; ++index) {
        if (is_chosen[index] != 0) members.push_back(index);
      }
      sets.insert(std::move(members));
    } while (std::ranges::prev_permutation(is_chosen).found);
    return sets;
  }
  for (unsigned round = 0; round < std::max<std::size_t>(1, most / all); ++round) {
    for (const std::size_t shift : sample_of(all, std::min(all, most))) {
      Members members = sample_of(all, count, round);
      for (std::size_t& member : members) member = (member + shift) % all;
      std::ranges::sort(members);
      sets.insert(std::move(members));
    }
  }
  return sets;
}

}  // namespace

std::vector<std::size_t> sample_of(std::size_t all, std::size_t count, unsigned round) {
  Members numbers(all);
  std::iota(numbers.begin(), numbers.end(), 0);
  std::mt19937_64 draws(round);  // unlike std::sample, it is the same in all libraries
  for (std::size_t index = 0; index < count; ++index)
    std::swap(numbers[index], numbers[index + (draws() % (all - index))]);
  numbers.resize(count);
  std::ranges::sort(numbers);
  return numbers;
}

std::vector<TargetSet> sets_of_targets(const std::vector<std::string>& families,
                                       std::size_t count) {
  count = std::min(count, families.size());
  double others = binomial(families.size(), count);
  std::vector<TargetSet> sets;
  const bool is_stratified = others > kMostCases && count > 1;
  std::map<std::string, Members> by_family;
  for (std::size_t index = 0; is_stratified && index < families.size(); ++index)
    by_family[families[index]].push_back(index);
  std::erase_if(by_family, [&](const auto& one) { return one.second.size() < count; });
  for (const auto& [name, family] : by_family) {
    const std::size_t room = by_family.size() == 1 && family.size() == families.size()
                                 ? kMostCases
                                 : kMostCases / 2 / by_family.size();
    const std::set<Members> own = sets_below(family.size(), count, std::max<std::size_t>(1, room));
    others -= binomial(family.size(), count);
    for (Members members : own) {
      for (std::size_t& member : members) member = family[member];
      sets.push_back(
          {std::move(members), binomial(family.size(), count) / static_cast<double>(own.size())});
    }
  }
  if (others < .5) return sets;
  std::set<Members> mixed =
      sets_below(families.size(), count, kMostCases - std::min(kMostCases - 1, sets.size()));
  std::erase_if(mixed, [&](const Members& members) {
    return is_stratified && std::ranges::all_of(members, [&](std::size_t one) {
             return families[one] == families[members.front()];
           });
  });
  for (const Members& members : mixed)
    sets.push_back({members, others / static_cast<double>(mixed.size())});
  return sets;
}

}  // namespace chokepoint::sim
