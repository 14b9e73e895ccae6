#!/usr/bin/python3
"""A game day on one host for tests of the live page. Usage: staged_game_day.py BIN_FOLDER

Prints a link to the page when the fault is active, and a new one for each line that it reads. Ends with its input; exit code
0 if nothing is left in place.
"""

import pathlib
import sys
import unittest

from shop_on_staging import SCENARIO, Certificates, Shop

Shop.bin = pathlib.Path(sys.argv[1])


class Staged(Certificates, Shop):
    lease = 20  # only the page may end the game day, even if the browser starves the agent

    def runTest(self):
        self.write("deployment.yaml", self.deployment(guards="outside_band: 20s").replace("agent_lost: 3s", "agent_lost: 30s"))
        self.write("scenario.yaml", SCENARIO.replace("horizon: 8s", "horizon: 60s").replace("for: 3s", "for: 50s"))
        self.begin()
        print(self.link(), flush=True)
        for _ in sys.stdin:
            print(self.link(), flush=True)
        self.nothing_is_in_place()


if __name__ == "__main__":
    result = unittest.TextTestRunner().run(Staged())
    sys.exit(not result.wasSuccessful())
