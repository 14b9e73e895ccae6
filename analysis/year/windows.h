#pragma once
// How often losses that come at random add up to more than a budget.

#include <vector>

namespace chokepoint::sim {

// A kind of loss. Occurrences are independent of each other (a Poisson process).
struct Loss {
  double per_window = 0;  // mean number of occurrences
  double size = 0;        // in the unit of the budget
};

// Probability that the losses of one window add up to more than `budget`. The sum has a compound
// Poisson distribution, computed with Panjer's recursion (ASTIN Bulletin 12, 1981) on a thousand
// steps up to the budget.
double chance_over_budget(const std::vector<Loss>& losses, double budget);

}  // namespace chokepoint::sim
