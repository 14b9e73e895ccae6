"""Scripts for 0.1 keep working. The expected values are what the program of 0.1 printed, or what its schema defines."""

import importlib
import json
import os
import sys
import unittest
import urllib.request
from pathlib import Path
from xml.etree import ElementTree

from fixture import BIN, ROOT, ReleasedFiles, lost_keys, read_json

SVG = "{http://www.w3.org/2000/svg}"
# These parts of a deployment moved to the configurations; CHANGELOG.md lists them.
MOVED = (".deployment.blast_radius", ".deployment.probes.trade.http", ".deployment.probes.view.http",
         ".deployment.components.book.members[].method", ".deployment.components.book.members[].result")


def primitives(record, fault=None):
    return [(one["primitive"].removeprefix("PRIMITIVE_"), one["peer"], one["value"])
            for one in record["injections"] if fault in (None, one["fault"])]


class Json(ReleasedFiles):
    def setUp(self):
        super().setUp()
        self.call("upgrade 0.1/library/starter.yaml --out starter.yaml")

    def test_a_run(self):
        old = read_json("0.1/run/record.json")
        self.call("run starter.yaml --out run")
        for new in [read_json("run/record.json"), self.result("run starter.yaml"), self.result("compare starter.yaml")[0]]:
            self.assertEqual(lost_keys(old, new, measures=False), [])
            self.assertEqual(*({one["name"]: one["held"] for one in record["verdicts"]} for record in (old, new)))
            self.assertEqual(set(primitives(new)), set(primitives(old)))
        self.assertLessEqual(set(os.listdir("0.1/run")), set(os.listdir("run")))
        self.assertEqual(self.result("run starter.yaml --circumstances-of 7")["circumstances_of"], "7")
        missed = self.result("run starter.yaml --set faults.power-cut.for=1min")["verdicts"]
        self.assertIn(False, [one["held"] for one in missed])

    def test_primitives_and_their_values(self):
        self.call("upgrade every-kind.yaml --out new.yaml")
        records = {record["variant"]: record for record in self.result("compare new.yaml")}
        for variant, fault, expected in [
            ("minority", "hit", [("PROCESS_STOP", "", 1), ("PROCESS_START", "", 0)]),
            ("slow", "hit", [("CPU_LIMIT", "", 0.5), ("CPU_LIMIT", "", 1)]),
            ("quiet", "hit", [("DEMAND", "", 0.5), ("DEMAND", "", 1)]),
            ("flush", "hit-flush", [("CACHE_FLUSH", "", 1)]),
            ("absent", "away", [("PEOPLE_ABSENT", "", 1), ("PEOPLE_ABSENT", "", 0)]),
            ("stall", "stall", [("CONTROL_PLANE_STALL", "", 1), ("CONTROL_PLANE_STALL", "", 0)]),
        ]:
            with self.subTest(variant):
                self.assertEqual(primitives(records[variant], fault)[:len(expected)], expected)
        phished = records["phished"]
        self.assertIn(("APPROVAL", "", 1), primitives(phished))
        stolen = sum(one["value"] for one in phished["measures"] if one["name"] == "funds_lost")
        self.assertEqual(sum(value for kind, _, value in primitives(phished) if kind == "RELEASE"), stolen)

    def test_the_other_side_of_a_partition_or_delay(self):
        for fault, expected in {"cut_off: cloud/zone-a": ("NETWORK_PARTITION", 1),
                                "slow: cloud/zone-a, by: 250ms": ("NETWORK_DELAY", 0.25)}.items():
            change = f"faults.link={{{fault}, towards: cloud/zone-b, at: 1min, for: 1min}}"
            self.assertEqual(primitives(self.result(f"run starter.yaml --set '{change}'"), "link"),
                             [(expected[0], "cloud/zone-b", expected[1]), (expected[0], "cloud/zone-b", 0)])

    def test_a_search(self):
        (old,), (new,) = read_json("0.1/search.json"), self.result("search starter.yaml")
        self.assertEqual(lost_keys(old, new), [])
        for key in ["let_pass_s", "at_s", "searched_size", "runs_left_out"]:
            self.assertEqual(new[key], old[key], key)
        self.assertLessEqual({one["kind"] for one in new["suspects"]}, {one["kind"] for one in old["suspects"]})
        web = [{"kind": "component", "name": "web"}]
        onsets = [next(one["onset_s"] for one in report["capabilities"][0]["sets"] if one["suspects"] == web)
                  for report in (old, new)]
        self.assertAlmostEqual(*onsets, places=2)

    def test_a_search_that_runs_out_of_runs(self):
        (new,) = self.result("search starter.yaml --most-runs 3 --seeds 3")
        self.assertEqual(new["searched_size"], 0)
        self.assertEqual(int(new["runs_left_out"]), 3 * int(new["sets_left_out"]))
        self.assertGreater(int(new["runs_left_out"]), 0)

    def test_a_sweep(self):
        self.call("upgrade 0.1/sweep --out runs")
        old, new = read_json("0.1/sweep.json"), self.result("sweep report runs")
        self.assertEqual(lost_keys(old, new), [])
        self.assertEqual(*([[one["held"] for one in point["expectations"]] for point in report["points"]]
                           for report in (old, new)))

    def test_a_comparison(self):
        old, new = read_json("0.1/comparison.json"), self.result("compare 0.1/plan.json 0.1/played.json")
        self.assertEqual(lost_keys(old, new), [])
        measures = [one for capability in new["capabilities"] for one in capability["measures"]]
        self.assertEqual([one["surprise"] for one in measures], [one["normalised_error"] for one in measures])

    def test_a_plan_has_primitives_and_keeps_its_hash(self):
        for name, deployment, expected in [("slow-zone", "mini-exchange", "NETWORK_DELAY"),
                                           ("zone-loss", "mini-exchange", "HOST_OFF")]:
            scenario = f"0.1/library/gamedays/{name}.yaml"
            self.call(f"upgrade {scenario} --out {name}.yaml")
            self.call(f"upgrade 0.1/deployments/{deployment}.yaml --scenario {scenario} --out on-{name}.yaml")
            self.call(f"gameday plan {name}.yaml --deployment on-{name}.yaml --seeds 2 --out {name}.json")
            self.assertEqual({one["primitive"] for one in read_json(f"{name}.json")["injections"]}, {f"PRIMITIVE_{expected}"})
            self.call(f"check {name}.json")
        lost = lost_keys(read_json("0.1/plan.json"), read_json("slow-zone.json"))
        self.assertEqual([key for key in lost if not key.startswith(MOVED)], [])

    def test_a_game_day_from_the_command_line_and_over_http(self):
        controller, port = self.start_controller("0.1/database")
        shown = self.result(f"gameday show slow-zone-1 --out shown {controller}")
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        api = f"http://127.0.0.1:{port}/api/v1"
        opener.addheaders = [("X-Chokepoint-Token", self.result(f"gameday page {controller}")["url"].partition("#")[2])]
        with opener.open(f"{api}/session", b"") as reply:
            opener.addheaders = [("X-Chokepoint-Token", reply.read().decode())]
        with opener.open(f"{api}/game-days/slow-zone-1") as reply:
            served = json.load(reply)
        old = read_json("0.1/played.json")
        for new in [shown["record"], served["record"], read_json("shown/record.json")]:
            self.assertEqual(lost_keys(old, new, measures=False), [])
            self.assertEqual(set(primitives(new)), set(primitives(old)))
        self.assertEqual({one["primitive"] for one in served["plan"]["injections"]}, {"PRIMITIVE_NETWORK_DELAY"})

    def test_converted_results_keep_their_keys(self):
        for name in ["run/record.json", "search.json", "sweep.json", "comparison.json", "plan.json"]:
            self.call(f"upgrade 0.1/{name} --out {Path(name).name}")
            self.assertEqual(lost_keys(read_json(f"0.1/{name}"), read_json(Path(name).name), measures=False), [], name)

    def test_a_plan_of_0_1_is_refused_by_its_version(self):
        self.assertIn("made by Chokepoint 0.1", self.refusal("check 0.1/plan.json"))
        self.assertIn("made by Chokepoint 0.1", self.refusal("gameday start 0.1/plan.json"))


class Picture(ReleasedFiles):
    def test_the_python_module(self):
        os.environ["CHOKEPOINT"] = str(BIN / "chokepoint")
        sys.path.append(str(ROOT / "notebooks"))
        self.call("upgrade 0.1/library/starter.yaml --out starter.yaml")
        run = importlib.import_module("chokepoint").simulate("starter.yaml")
        self.assertTrue(run.verdicts()["held"].all())
        old = {(one["name"], one["subject"]): one["value"] for one in read_json("0.1/run/record.json")["measures"]}
        self.assertEqual(run.measure("members_off_peak", "orders"), old["members_off_peak", "orders"])

        picture = ElementTree.fromstring(run.picture)
        self.assertLessEqual({"browse", "order", "orders", "power-cut"}, {one.text for one in picture.iter(SVG + "text")})
        bars = {one.findtext(SVG + "title", "").split(" ")[0]: one for one in picture.iter(SVG + "rect")
                if one.get("class") == "down"}
        axis = next(one for one in picture.iter(SVG + "rect") if one.get("class") == "axis")
        self.assertAlmostEqual(float(bars["order"].get("width")) / float(axis.get("width")),
                               run.measure("outage", "order") / run.record["horizon_s"], places=3)

    def test_a_picture_of_0_1_is_replaced_but_not_that_of_a_user(self):
        old = Path("0.1/run/timeline.svg").read_text()
        self.call("run starter --out 0.1/run")
        self.assertNotEqual(Path("0.1/run/timeline.svg").read_text(), old)

        for folder in ("0.2/results/run", "drawing", "read-only"):
            own, text = Path(folder, "timeline.svg"), old if folder == "read-only" else "<svg>my drawing</svg>"
            own.parent.mkdir(exist_ok=True)
            own.write_text(text)
            own.chmod(0o444 if folder == "read-only" else 0o644)
            self.assertIn("timeline.svg' was left as it is", self.call(f"run starter --seed 7 --out {folder}").stderr)
            self.assertEqual(own.read_text(), text)
            self.assertIn("--seed 7", read_json(f"{folder}/record.json")["reproduce"])

    def test_a_folder_or_a_link_named_like_the_picture_stays(self):
        Path("folder/timeline.svg").mkdir(parents=True)
        Path("link").mkdir()
        Path("link/timeline.svg").symlink_to("../not-yet-drawn.svg")
        for folder in ("folder", "link"):
            self.assertIn("no run wrote it", self.call(f"run starter --out {folder}").stderr)
            self.assertTrue(Path(folder, "record.json").exists())
        self.assertFalse(Path("not-yet-drawn.svg").exists())


class CommandLine(ReleasedFiles):
    COMMON = "--seed --set --json"
    REMOTE = "--controller --authority --certificate --key --json"
    FLAGS = {
        "check": "--deployment", "schema": "", "new": "", "run": f"{COMMON} --variant --circumstances-of --out",
        "compare": f"{COMMON} --variant", "calibrate": "--free --variant --name --seed --seeds --out --json",
        "search": f"{COMMON} --variant --capability --without --most --let-pass --seeds --most-runs",
        "sweep plan": "", "sweep run": "--out --shard --workers --again --json --csv", "sweep report": "--json --csv",
        "gameday plan": f"{COMMON} --deployment --variant --pace --seeds --out", "gameday start": f"{REMOTE} --detach --out",
        "gameday watch": f"{REMOTE} --out", "gameday show": f"{REMOTE} --out", "gameday abort": f"{REMOTE} --reason",
        "gameday stop": f"{REMOTE} --reason", "gameday lift": REMOTE, "gameday list": REMOTE, "gameday agents": REMOTE,
        "pki init": "--folder --days", "pki issue": "--folder --days --address --renew", "pki revoke": "--folder",
    }
    HIDDEN = {"--circumstances-of", "--most", "--let-pass", "--most-runs"}  # interface_test.py runs these

    def test_commands_and_flags(self):
        for command, flags in self.FLAGS.items():
            shown = self.call(f"{command} --help").stdout
            self.assertIn(f"chokepoint {command}", shown)
            self.assertEqual(set(flags.split()) - self.HIDDEN - set(shown.replace(",", " ").split()), set(), command)


if __name__ == "__main__":
    unittest.main()
