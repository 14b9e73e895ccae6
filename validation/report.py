"""Formats predicted against measured figures."""
from . import figures
from .case import Case
from .figures import Figures, Measurements


def verdict(predicted: Figures, measured: Measurements) -> str:
    return "miss" if figures.misses(predicted, measured) else "right"


def details(case: Case, predicted: Figures, measured: Measurements) -> str:
    wrong = figures.misses(predicted, measured)
    lines = [f"{case.name + ': ' + verdict(predicted, measured):<36}predicted   measured"]
    for name, values in measured.items():
        prediction = f"{predicted[name]:.0f}" if name in predicted else "-"
        runs = ", ".join(f"{value:.0f}" for value in values)
        lines.append(f"  {name:<34}{prediction:>9}   {runs}{'   MISS' if name in wrong else ''}")
    return "\n".join(lines) + "\n"


def summary(case: Case, values: Figures) -> str:
    """Success of the first capability during and after the fault, and the recovery time."""
    capability = min(name.split()[0] for name in values if name.endswith("%"))
    seconds = values[figures.RECOVERY]
    recovery = "never" if case.recovery_start() + seconds >= figures.RUN_END else f"{seconds:.0f} s"
    return f"{values[f'{capability} during %']:.0f} / {values[f'{capability} after %']:.0f}, {recovery}"


def table_row(case: Case, predicted: Figures, measured: Measurements) -> str:
    """A row of docs/evidence.md."""
    predictions = [f"{summary(case, values)}: **{verdict(values, measured)}**"
                   for values in (case.first_prediction(), predicted) if values]
    return f"| `{case.name}` | {case.about()} | {summary(case, figures.mean(measured))} | {' | '.join(predictions)} |"
