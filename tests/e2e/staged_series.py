#!/usr/bin/python3
"""A series of two days on one host for tests of the live page. Usage: staged_series.py BIN_FOLDER

Each line of its input names a step below, and gets one line as its answer. Exit code 0 if every step went as expected.
"""

import pathlib
import signal
import sys
import unittest

from network import wait
from series_test import Series, pause
from shop_on_staging import HANG, Certificates, Shop

Shop.bin = pathlib.Path(sys.argv[1]).resolve()


class Staged(Certificates, Series):
    def runTest(self):
        self.days(pause("first", 5), pause("second", 6))
        self.as_maria = [f"--{name}={path}" for name, path in self.credentials.items()]
        for line in sys.stdin:
            print(getattr(self, line.strip())(), flush=True)

    def restart(self):
        self.controller.terminate()
        self.controller.wait()
        self.controller = self.start_controller()
        self.assertTrue(wait(self.link, HANG), self.logs())

    def restart_with_tls(self):
        config = self.folder / "controller.yaml"
        config.write_text(config.read_text().replace(f"http: 127.0.0.1:{self.http}", f"http: 0.0.0.0:{self.http}"))
        self.restart()

    def play_first_day(self):
        self.assertTrue(wait(self.is_connected, HANG), self.logs())
        self.command = self.start("--out=week", *self.as_maria)
        self.hold(self.command)

    def expect_a_stop(self):
        self.command.send_signal(signal.SIGCONT)
        headline = self.result(self.command, 3)["headline"]
        self.assertEqual(self.injections(), 1)
        self.nothing_is_in_place()
        return headline

    def lift(self):
        self.assertEqual(self.gameday("lift").returncode, 0)


if __name__ == "__main__":
    result = unittest.TextTestRunner().run(Staged())
    sys.exit(not result.wasSuccessful())
