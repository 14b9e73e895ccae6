"""Reads the answers to the questions of the lessons. Small differences in spelling do not matter. Anything that is no
possible answer gets one sentence that says what to write."""

import functools
import math
import numbers
import re
import textwrap


class UnclearAnswer(ValueError):
    """The text says what to write instead."""


def question(judge):
    """`judge` returns whether an answer is right, and why. The check prints both."""
    @functools.wraps(judge)
    def check(answer, *more):
        if answer is None:
            print("Replace None with your answer. Then run both cells again.")
            return
        try:
            is_right, why = judge(answer, *more)
            said = f"{'Right' if is_right else 'Wrong'}. {why}"
        except UnclearAnswer as error:
            said = str(error)
        for line in said.splitlines():  # an error of the program points at the line above it
            print(textwrap.fill(line, 100, break_on_hyphens=False))
    return check


def one_of(answer, names):
    """The name that is meant: "Three_Zones" is "three-zones"."""
    def letters(text):
        return re.sub(r"[\W_]", "", str(text)).lower()

    for name in names:
        if letters(name) == letters(answer):
            return name
    *others, last = [f'"{name}"' for name in names]
    raise UnclearAnswer(f"Write {', '.join(others)} or {last}.")


def whole_number(answer, possible, *units):
    """The number that is meant: 3, 3.0, "3" or, if "hours" and "h" are units, "3 h"."""
    found = re.fullmatch(rf"\s*(\d+(?:\.\d+)?)\s*(?:{'|'.join(units)})?\s*", str(answer), re.I)
    if not found or round(float(found[1]), 3) not in possible:
        raise UnclearAnswer(f"Write a whole number of {units[0]} from {possible[0]} to {possible[-1]}.")
    return round(float(found[1]))


def formula(answer, *names):
    """The same formula, which now gives a number or says what is wrong with it."""
    usage = f"Write a formula, without quotes: lambda {', '.join(names)}: ..."
    if not callable(answer):
        raise UnclearAnswer(usage)

    def calculate(*values):
        try:
            result = answer(*values)
            if not (isinstance(result, numbers.Real) and math.isfinite(result)):
                raise ValueError(f"it gives {result!r}, not a number")
            return result
        except Exception as error:  # students write anything
            raise UnclearAnswer(f"{usage} (yours: {error})") from None
    return calculate
