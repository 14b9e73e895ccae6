"""The load generator sends what an experiment's traffic says. Starts no servers."""
import asyncio
import random
import unittest
from unittest import mock

from validation.lab import load


class Arrivals(unittest.TestCase):
    def test_each_key_is_asked_once_before_the_run(self) -> None:
        plan = load.arrivals(load.Traffic(0, {"read": 5}, patience=1, keys=4, stagger=2), random.Random(1))
        early = [(second, key) for second, _, key in plan if second < 0]
        self.assertEqual(early, [(-2, "0"), (-1.5, "1"), (-1, "2"), (-0.5, "3")])

    def test_all_requests_can_ask_for_the_keys(self) -> None:
        plan = load.arrivals(load.Traffic(0, {"read": 5}, patience=1, keys=3, repeated=1), random.Random(1))
        self.assertEqual({key for _, _, key in plan}, {"0", "1", "2"})


class Retries(unittest.TestCase):
    def test_the_backoff_doubles_and_does_not_follow_the_last_attempt(self) -> None:
        traffic = load.Traffic(0, {"read": 1}, patience=1, retries=3, backoff=1)
        with mock.patch.object(load, "arrivals", return_value=[(0, "read", "0")]), \
                mock.patch.object(load, "get", return_value=False) as get, mock.patch("asyncio.sleep") as sleep:
            asyncio.run(load.generate(traffic, [], random.Random(1)))
        self.assertEqual(get.call_count, 4)
        self.assertEqual([call.args[0] for call in sleep.call_args_list[1:]], [1, 2, 4])  # the first waits for the arrival


if __name__ == "__main__":
    unittest.main()
