"""Where chance decides between a quick recovery and a relapse, compares how often each happens."""
import math
from typing import NamedTuple

from .case import Case
from .figures import RECOVERY, Measurements
from .prediction import simulate_seeds

SEEDS = range(1, 41)
MIN_SPREAD_SECONDS = 30  # between the recovery times of the real runs


class Relapses(NamedTuple):
    seconds: float  # a longer recovery is a relapse
    real: int
    runs: int
    simulated: int
    seeds: int

    def p_value(self) -> float:
        """Fisher's exact test, two-sided: how likely such a difference is if both relapse equally often."""
        total = self.real + self.simulated
        ways = [math.comb(self.runs, real) * math.comb(self.seeds, total - real) for real in range(min(self.runs, total) + 1)]
        return sum(count for count in ways if count <= ways[self.real]) / sum(ways)

    def __str__(self) -> str:
        return (f"recovery takes over {self.seconds:.0f} s in {self.real} of {self.runs} real runs, and with {self.simulated} of "
                f"{self.seeds} seeds (p = {self.p_value():.2f}, Fisher's exact test)")


def relapses(program: str, case: Case, measured: Measurements) -> Relapses | None:
    """None if the real runs agree with each other."""
    real = measured[RECOVERY]
    if max(real) - min(real) < MIN_SPREAD_SECONDS:
        return None
    limit = (min(real) + max(real)) // 2
    simulated = [run[RECOVERY] for run in simulate_seeds(program, case, SEEDS)]
    return Relapses(limit, sum(time > limit for time in real), len(real), sum(time > limit for time in simulated), len(SEEDS))
