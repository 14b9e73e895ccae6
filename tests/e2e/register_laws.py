"""Laws of the yearly sum, on drawn shops: register_laws.py PROGRAM FIRST_SEED COUNT.

A shop's only vendor is down for some time, and a timeout may cut off a share of its calls all year.
Its yearly loss is then rate x value x (time down x surge + share x year), whatever the shape of the demand.
"""

import copy
import json
import math
import random
import sys
import tempfile

from choice_laws import Bench

YEAR = 365.25 * 86400
# `year` stops sampling at 10 %. The days have no chance in them but that of their requests.
NOISE_OF_YEAR = .1
NOISE_OF_DAYS = .03


def drawn_shop(seed):
    """The design with its recurring faults, the same faults as days, and the yearly loss."""
    draw = random.Random(seed)
    rate, value, minutes, years = draw.randint(5, 30), draw.randint(1, 9), draw.choice([30, 60, 120]), draw.choice([1, 2, 5])
    users = {"rate": f"{rate}/s", "uses": "buy"}
    faults = {"outage": {"down": "pay", "every": f"{years}y", "for": f"{minutes}min"}}
    phases = [{"down": "pay", "for": f"{minutes}min"}]
    vendor = {"type": "external"}
    mean, surge, share = 1, 1, 0
    if seed % 3 == 0:
        night, noon = draw.choice([5, 20, 50]), draw.choice([100, 300])
        users["demand"] = {"period": "24h", "points": [{"at": "0h", "level": f"{night}%"}, {"at": "12h", "level": f"{noon}%"},
                                                       {"at": "24h", "level": f"{night}%"}]}
        mean = (night + noon) / 200
    elif seed % 3 == 1:
        surge = draw.choice([3, 10])
        rush = {"busy": "people", "by": f"{surge}x", "for": f"{minutes}min"}
        faults["rush"] = rush | {"when": {"down": "pay"}}
        phases.append(rush)
    else:
        users["patience"] = draw.choice(["400ms", "500ms"])
        vendor["takes"] = {"mean": "200ms"}
        share = math.exp(-int(users["patience"][:-2]) / 200)
    design = {"scenario": "shop", "components": {"pay": vendor},
              "capabilities": {"buy": {"needs": "pay", "value": f"{value}USD"}}, "users": {"people": users}, "faults": faults}
    days = [{"name": "outage", "every": f"{years}y", "phases": phases}]
    return design, days, rate * mean * value * (surge * 60 * minutes / years * (1 - share) + share * YEAR)


def loss_of(result):
    return result["risk_register"]["sections"][0]["total"][0]["amount"]


def rows_that_do_not_add_up(result):
    for section in result["risk_register"]["sections"]:
        for column, total in enumerate(section["total"]):
            rows = sum(row["cells"][column].get("amount", 0) for row in section["risks"])
            if not math.isclose(rows, total.get("amount", 0), rel_tol=1e-6):
                yield f"the rows add up to {rows}, and the total is {total}"


def renamed(value):
    return json.loads(json.dumps(value).replace('"pay"', '"acme"').replace('"buy"', '"order"'))


def broken_laws(bench, seed):
    design, days, wanted = drawn_shop(seed)

    def table(shop, some_days):
        return json.loads(bench.call("compare", "shop.yaml", "--against", "days.yaml", "--json", shop=shop,
                                     days={"bad_days": "ours", "days": some_days}))

    # The proposal's spare vendor costs half, or twice, what the outages cost.
    pays = seed % 2 == 0
    plain = design | {"faults": {}}
    two = copy.deepcopy(plain)
    two["components"]["login"] = {"type": "external", "takes": "0ms"}
    two["capabilities"]["buy"]["needs"] = ["pay", "login"]
    two["variants"] = {"new": {"components": {"spare": {"type": "external", "price": f"{wanted * (.5 if pays else 2):.0f}USD"}},
                               "capabilities": {"buy": {"needs": {"pay": None, "spare": {}}}}}}
    neutral = {"name": "login", "every": "1y", "phases": [{"down": "login", "for": "3h"}]}
    results = {"year": json.loads(bench.call("year", "shop.yaml", "--json", shop=design)),
               "year of the days": json.loads(bench.call("year", "shop.yaml", "--against", "days.yaml", "--json", shop=plain,
                                                         days={"bad_days": "ours", "days": days})),
               "compare": table(two, days)}
    broken = [f"{name} loses {loss_of(result):.0f} instead of {wanted:.0f}" for name, result in results.items()
              if not math.isclose(loss_of(result), wanted, rel_tol=NOISE_OF_YEAR if name == "year" else NOISE_OF_DAYS)]
    tables = {"as drawn": results["compare"], "renamed": table(renamed(two), renamed(days)),
              "with a neutral day": table(two, [*days, neutral]),
              "with a neutral day without 'every'": table(two, [*days, {"name": "login", "phases": neutral["phases"]}])}
    for name, result in tables.items():
        standing = result["designs"][1]["standing"]
        if standing != tables["as drawn"]["designs"][1]["standing"] or (pays and standing != "STANDING_BETTER"):
            broken.append(f"{name}: {standing}")
        gain = result["designs"][1]["net_gain"]
        if abs(gain - wanted * (.5 if pays else -1)) > NOISE_OF_DAYS * wanted:
            broken.append(f"{name}: a net gain of {gain:.0f} at a loss of {wanted:.0f}")
    for result in (results | tables).values():
        broken += rows_that_do_not_add_up(result)
    return [f"seed {seed}: {one}" for one in broken]


def main():
    program, first, count = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
    with tempfile.TemporaryDirectory() as folder:
        broken = [one for seed in range(first, first + count) for one in broken_laws(Bench(program, folder), seed)]
    sys.exit("\n".join(broken) or None)


if __name__ == "__main__":
    main()
