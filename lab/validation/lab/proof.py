"""The proof that the mechanism of an experiment happened, from the logs and counters of its servers."""
import math
import re
import subprocess
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

READ_EVERY_SECONDS = 2

Reading = Callable[[], float]


@dataclass
class Proof:
    """Holds if the reading rises by at least `at_least` above its first value, and never by more than `at_most`."""
    claim: str
    read: Reading
    at_least: float = 1
    at_most: float = math.inf
    values: list[float] = field(default_factory=list)

    def take_reading(self) -> None:
        self.values.append(self.read())

    def rise(self) -> float:
        return round(max(self.values) - self.values[0], 1)

    def objection(self) -> str | None:
        if self.rise() < self.at_least:
            return f"{self.claim}: {self.rise()}, but must be at least {self.at_least}"
        if self.rise() > self.at_most:
            return f"{self.claim}: {self.rise()}, but must be at most {self.at_most}"
        return None


def logged(servers: str, pattern: str) -> Reading:
    """Counts the lines that match a regular expression, in the logs of the servers whose names match a glob."""
    expression, offsets, count = re.compile(pattern.encode()), dict[Path, int](), 0

    def read() -> float:
        nonlocal count
        logs = list(Path().glob(f"{servers}.log"))
        if not logs:
            raise FileNotFoundError(f"no server named {servers} has a log")
        for path in logs:
            with path.open("rb") as log:
                log.seek(offsets.get(path, 0))
                lines, newline, _ = log.read().rpartition(b"\n")  # a server may still be writing the last line
            offsets[path] = offsets.get(path, 0) + len(lines + newline)
            count += sum(bool(expression.search(line)) for line in lines.splitlines())
        return count

    return read


def printed(command: str, pattern: str) -> Reading:
    """The number in the first group of a regular expression, in the output of a command."""
    def read() -> float:
        text = output_of(command)
        if match := re.search(pattern, text):
            return float(match[1])
        raise OSError(f"`{command}` printed nothing that matches {pattern}:\n{text}")

    return read


def connections(port: int) -> Reading:
    """The connections that a server has not closed, accepted or not. With one for each request, this includes its backlog."""
    return lambda: output_of(f"ss -Htn state established state close-wait sport = :{port}").count("\n")


def output_of(command: str) -> str:
    return subprocess.run(command.split(), check=True, stdout=subprocess.PIPE, text=True, timeout=10).stdout
