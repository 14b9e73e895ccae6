"""The client and the table of docs/reference/api.md, against a real controller and agent. Usage: api_client_test.py BIN_FOLDER"""

import importlib
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

from network import wait
from shop_on_staging import HANG, SCENARIO, Certificates, PatientShop, Shop

Shop.bin = pathlib.Path(sys.argv[1])
ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = (ROOT / "docs/reference/api.md").read_text()
COMMAND, _, SHOWN = re.search(r"^```console\n\$ (.*?)^```", PAGE, re.M | re.S)[1].partition("\n")
STUBS = tempfile.TemporaryDirectory()


def setUpModule():
    unittest.addModuleCleanup(STUBS.cleanup)
    script = re.search(r"^```sh\n(.*?)^```", PAGE, re.M | re.S)[1].replace("/usr/share/doc/chokepoint", str(ROOT))
    subprocess.run(["bash", "-ec", script], cwd=STUBS.name, check=True)
    sys.path.insert(0, STUBS.name)


class Client(PatientShop):
    def environment(self):
        return {"CHOKEPOINT_CONTROLLER": f"{self.host}:{self.port}", "no_grpc_proxy": self.host,
                "PYTHONPATH": str(ROOT / "notebooks"),  # has the other module named chokepoint
                **{f"CHOKEPOINT_{name.upper()}": str(path) for name, path in self.credentials.items()}}

    def start_client(self):
        (pathlib.Path(STUBS.name) / "plan.json").write_text((self.folder / "plan.json").read_text())
        client = self.enterContext(subprocess.Popen(
            COMMAND.replace("python3", sys.executable).split(), cwd=STUBS.name, env=os.environ | self.environment(),
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True))
        self.addCleanup(client.kill)
        return client


class WithCertificates(Certificates, Client):
    def test_ctrl_c_reverts_the_fault_as_the_page_shows(self):
        self.write("scenario.yaml", SCENARIO.replace("horizon: 8s", "horizon: 60s").replace("2s, for: 3s", "1s, for: 50s"))
        self.plan()
        client = self.start_client()
        self.assertTrue(wait(lambda: client.poll() is not None or not self.answers(), HANG), self.logs())

        client.send_signal(signal.SIGINT)

        printed = client.communicate(timeout=HANG)[0]
        self.assertRegex(printed, "(?s)" + ".*".join(map(re.escape, re.split(r" ?\.\.\.\n|\^C\n", SHOWN))))
        self.assertEqual(client.returncode, 1)
        self.nothing_is_in_place()

    def test_the_table_has_each_call_with_its_role_and_required_fields(self):
        self.issue("issue", "observer", "olaf")
        example = importlib.import_module("game_day_client")

        def error_of(method, name):
            self.credentials |= {"certificate": self.pki / f"{name}.pem", "key": self.pki / f"{name}.key"}
            with unittest.mock.patch.dict(os.environ, self.environment()), example.connect() as channel:
                try:
                    next(channel.unary_stream(f"/chokepoint.v1.GameDays/{method}")(b"", timeout=HANG))
                except example.grpc.RpcError as error:
                    return f"{error.code().name}: {error.details()}"
            return ""

        rows = re.findall(r"^\| `(\w+)` \| (operator|observer|anyone) \|(.*?)\|", PAGE, re.M)
        methods = example.api.DESCRIPTOR.services_by_name["GameDays"].methods_by_name
        self.assertCountEqual([row[0] for row in rows], list(methods))
        rule = importlib.import_module("chokepoint.v1.rule_pb2").rule
        for method, role, cell in rows:
            with self.subTest(method):
                request, fields = methods[method].input_type, re.findall(r"\w+", cell)
                self.assertEqual(fields, [one.name for one in request.fields if one.GetOptions().Extensions[rule].required])
                self.assertEqual("has the role observer" in error_of(method, "olaf"), role == "operator")
                if fields:
                    self.assertRegex(error_of(method, "maria"),
                                     f"^INVALID_ARGUMENT: {', '.join(fields)} of {request.name} (is|are) missing$")


class OnLoopback(Client):
    def test_a_plan_plays_to_its_end_and_a_broken_one_is_explained(self):
        self.write("scenario.yaml", SCENARIO.replace("horizon: 8s", "horizon: 5s").replace("2s, for: 3s", "1s, for: 1s"))
        self.plan()
        client = self.start_client()
        printed = client.communicate(timeout=HANG)[0]
        shown = json.loads(self.gameday("show", printed.split()[1], "--json").stdout)["status"]
        self.assertRegex(printed, f"\n{shown['state']} .*\nverdict: {shown['judgement']['answer']}\n$")
        self.assertEqual(shown["injections"][0]["step"], "INJECTION_STEP_REVERTED")
        self.assertEqual(client.returncode, int(shown["state"] != "GAME_DAY_STATE_MET"))

        self.write("plan.json", json.dumps(json.loads((self.folder / "plan.json").read_text()) | {"plan_sha256": ""}))
        client = self.start_client()
        self.assertEqual(client.communicate(timeout=HANG)[0], "INVALID_ARGUMENT: plan_sha256 of GameDayPlan is missing\n"
                                                              "hint: make a new plan: chokepoint gameday plan\n")
        self.assertEqual(client.returncode, 2)

        self.write("plan.json", SCENARIO)
        self.assertRegex(self.start_client().communicate(timeout=HANG)[0], "^plan.json is no plan: ")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
