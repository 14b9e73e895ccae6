"""Does the manual steps of a plan while its game day runs: it rebuilds lost members of the order book elsewhere, and closes
and opens the market. Usage: team.py STATE PLAN; `mini_exchange.py team` runs it on the edge.

It begins each step when the plan says so, prints how long it took, and ends with the game day. Steps that it cannot do are
printed, for people to do.
"""

import http.client
import json
import subprocess
import sys
import time

import yaml

from book import Book
from layout import CONTROLLER_HTTP, Refused, State

RUNNING = "GAME_DAY_STATE_RUNNING"
PATIENCE = 60  # seconds, for the game day to begin
PERIOD = 0.2


def say(at, text):
    print(f"{at:7.1f}s team: {text}", flush=True)


def ask(method: str, path: str, token: str) -> str:
    link = http.client.HTTPConnection(*CONTROLLER_HTTP, timeout=2)
    try:
        link.request(method, path, headers={"X-Chokepoint-Token": token})
        answer = link.getresponse()
        if answer.status == http.HTTPStatus.FORBIDDEN:
            raise PermissionError(path)
        return answer.read().decode()
    finally:
        link.close()


def open_session() -> str:
    page = subprocess.run(["chokepoint", "gameday", "page"], text=True, capture_output=True, check=False)
    return ask("POST", "/api/v1/session", page.stdout.strip().partition("#")[2])


class Day:
    """The game day of a plan: the one that runs, of its scenario and variant."""

    def __init__(self, plan):
        self.plan = plan
        self.is_over = False
        self.zero = None
        self.session = ""

    def game_days(self) -> list[dict]:
        try:
            self.session = self.session or open_session()
            return json.loads(ask("GET", "/api/v1/game-days", self.session))["game_days"]
        except PermissionError:
            self.session = ""  # a restart of the controller has ended it
            return []
        except (OSError, http.client.HTTPException, ValueError, KeyError):
            return []  # a controller that is being started again

    def look(self):
        of_ours = [one for one in self.game_days()
                   if (one["scenario"], one["variant"]) == (self.plan["scenario"], self.plan["variant"])]
        running = [one for one in of_ours if one["state"] == RUNNING]
        if running:
            self.zero = time.monotonic() - running[0]["at_s"]
        elif self.zero is not None and of_ours:
            self.is_over = True
        return bool(running)

    def wait_for_it(self):
        until = time.monotonic() + PATIENCE
        while not self.look():
            if time.monotonic() > until:
                raise Refused(f"no game day of {self.plan['scenario']} began within {PATIENCE} s")
            time.sleep(PERIOD)

    def now(self):
        return time.monotonic() - self.zero

    def wait_until(self, at):
        """False when the game day is over before."""
        while not self.is_over and self.now() < at:
            time.sleep(max(0.0, min(PERIOD, at - self.now())))
            self.look()
        return not self.is_over


class Team:
    def __init__(self, state, plan):
        self.state = state
        self.plan = plan
        self.day = Day(plan)
        self.book = Book(state)
        self.closed = set()  # components that keep traders out

    def work(self):
        if not self.plan["work"]:
            raise Refused("the plan has no manual steps")
        self.day.wait_for_it()
        try:
            for step in sorted(self.plan["work"], key=lambda one: one["from_s"]):
                if not self.day.wait_until(step["from_s"]):
                    say(self.day.now(), "the game day is over; the market opens, and the remaining steps are not done")
                    return
                self.do(step)
        finally:
            self.state.market_shut.unlink(missing_ok=True)

    def do(self, step):
        begun = self.day.now()
        action = yaml.safe_load(step["action"])
        kind, target = next(iter(action.items()))
        said = f"{kind} {target}" + (f" in {', '.join(action['in'])}" if "in" in action else "")
        if kind in ("close", "open") and "trade" in action["for"]:
            self.closed ^= {target}
            self.turn(not self.closed)
        elif kind == "rebuild" and target in self.plan["deployment"]["components"] and "share" not in action:
            self.book.rebuild(self.hosts(action))
        else:
            say(begun, f"not possible here, do it by hand: {step['action']}")
            return
        took, planned = self.day.now() - begun, step["to_s"] - step["from_s"]
        say(self.day.now(), said + (f"; took {took:.1f} s of {planned:.1f} s" if planned > 0 else ""))

    def turn(self, is_open):
        if is_open:
            self.state.market_shut.unlink(missing_ok=True)
        else:
            self.state.market_shut.touch()

    def hosts(self, action):
        """The hosts for new members, in turns; none: the hosts of the lost ones."""
        bound = self.plan["deployment"]["places"]
        unbound = [place for place in action.get("in", []) if place not in bound]
        if unbound:
            raise Refused(f"no host stands for {unbound[0]}")
        return [host for place in action.get("in", []) for host in bound[place]["agents"]]


def main():
    try:
        with open(sys.argv[2], encoding="utf-8") as file:
            plan = json.load(file)
        Team(State(sys.argv[1]), plan).work()
    except (Refused, OSError, ValueError) as error:
        print(f"team: {error}", file=sys.stderr)
        sys.exit(1)


if __name__ == "__main__":
    main()
