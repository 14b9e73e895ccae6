"""What a script with the label `further` leaves to its extended version."""

import os
import unittest

IS_FURTHER = "CHOKEPOINT_FURTHER" in os.environ

only_further = unittest.skipUnless(IS_FURTHER, "an extended test")


def usual_or_further(usual, further):
    return further if IS_FURTHER else usual
