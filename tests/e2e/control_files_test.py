"""The first theft of real designs is the one that happened, and commands read the files of Hyperlane and L2BEAT."""

import json
import unittest

from workspace import Workspace

# Multichain's statement of 14 July 2023 says that all signing nodes ran in one person's cloud account. Their number is a guess.
MULTICHAIN = {
    "scenario": "multichain",
    "places": ["personal-account/a", "personal-account/b", "personal-account/c"],
    "components": {
        "nodes": {"in": ["personal-account/a", "personal-account/b", "personal-account/c"], "quorum": 5,
                  "members": [f"node-{number}" for number in range(9)]},
        "bridge": {"funds": {"amount": "120MUSD", "released_by": "nodes"}}},
    "capabilities": {"withdraw": "bridge"},
    "users": {"holders": {"rate": "1/min", "uses": "withdraw"}},
}


def address(letters):
    return "0x" + letters * 20


def discovery(threshold):
    signers = [address(one) for one in ("a1", "a2", "a3", "a4")]
    return {"name": "rollup", "chain": "ethereum", "eoas": signers, "contracts": [
        {"name": "Portal", "address": address("c0"), "upgradeability": {"type": "EIP1967 proxy", "admin": address("c1")}},
        {"name": "Council", "address": address("c1"), "upgradeability": {"type": "gnosis safe"},
         "values": {"getThreshold": threshold, "getOwners": signers}}]}


def route():
    module = {"type": "messageIdMultisigIsm", "threshold": 2, "validators": [address(one) for one in ("b1", "b2", "b3")]}
    return {chain: {"type": kind, "owner": address("e1"), "interchainSecurityModule": module}
            for chain, kind in (("ethereum", "collateral"), ("base", "synthetic"))}


class Thefts(Workspace):
    def report(self, *words):
        done = self.chokepoint("search", *words, "--json")
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)[0]

    def bounds(self, *words):
        return {vault["vault"]: (vault["theft"]["at_least"], vault["theft"].get("at_most"))
                for vault in self.report(*words)["vaults"]}

    def first_theft(self, *words):
        finding = next(one for one in self.report(*words, "--max-failures", "1")["findings"] if "theft" in one)
        self.alike = [[(one["kind"], one["name"]) for one in other["failures"]] for other in finding["alike"]]
        return [(one["kind"], one["name"]) for one in finding["failures"]], finding["theft"]

    def first_theft_without_faults(self, incident):
        return self.first_theft(incident, *(word for part in ("faults", "expect") for word in ("--set", f"{part}=null")))

    def test_bybit_loses_everything_to_its_signing_page(self):
        failures, theft = self.first_theft_without_faults("bybit")
        self.assertEqual(failures, [("lying", "bucket")])
        self.assertEqual((theft["path"], theft["amount"]), (["bucket", "signing-page", "signers"], 1.46e9))

    def test_multichain_loses_everything_to_one_account(self):
        self.write("multichain.yaml", MULTICHAIN)
        failures, theft = self.first_theft("multichain.yaml")
        self.assertEqual((failures, theft["vaults"]), ([("lying", "personal-account")], ["bridge"]))

    def test_drift_needs_two_signers_and_gives_no_notice(self):
        failures, theft = self.first_theft_without_faults("drift")
        self.assertEqual([(kind, name.split("/")[0]) for kind, name in failures], [("lying", "council")] * 2)
        self.assertEqual((theft["notice_s"], theft["vaults"]), (0, ["protocol"]))

    def test_kelp_is_robbed_through_its_only_verifier_and_the_nodes_behind_it(self):
        failures, theft = self.first_theft_without_faults("kelp")
        self.assertEqual((failures, theft["path"]), ([("lying", "verifiers/layerzero")], ["verifiers"]))
        # The attackers poisoned internal nodes and flooded the external one.
        real = {("lying", "nodes/internal-1"), ("member", "nodes/external")}
        self.assertTrue(any(real <= set(other) for other in self.alike), self.alike)

    def test_a_folder_of_both_formats_gives_counts_and_bounds(self):
        self.write("discovered.json", discovery(3))
        self.write("coin-deploy.yaml", route())
        self.assertEqual(self.bounds("."),
                         {"rollup-portal": (3, 3), "coin-ethereum-collateral": (1, 2), "coin-base-synthetic": (1, 2)})

    def test_a_draft_takes_who_stands_behind_addresses(self):
        self.write("discovered.json", discovery(3))
        self.chokepoint("import", "discovered.json", "--out", "draft.yaml")
        draft = self.folder / "draft.yaml"
        people = "components:\n  alice: {}\n  key-0xa1a1a1a1: {needs: alice}\n  key-0xa2a2a2a2: {needs: alice}\n"
        draft.write_text(draft.read_text().replace("components:\n", people, 1))
        self.assertEqual(self.bounds("draft.yaml"), {"portal": (2, 2)})
        self.write("discovered.json", discovery(4))
        self.chokepoint("import", "discovered.json", "--out", "draft.yaml")
        self.assertEqual(self.bounds("draft.yaml"), {"portal": (3, 3)})

    def test_an_answer_resolves_an_owner(self):
        self.write("route.yaml", route())
        (question,) = [line.split(":")[0].strip() for line in self.chokepoint("import", "route.yaml").stdout.splitlines()
                       if "topic: control" in line]
        answer = ["components.owner-0xe1e1e1e1.members=[ann, bob, cho, dev]", "components.owner-0xe1e1e1e1.quorum=3",
                  f"assumptions.{question}=null"]
        self.assertEqual(set(self.bounds("route.yaml", *(word for one in answer for word in ("--set", one))).values()), {(2, 2)})

    def test_the_gate_fails_when_a_threshold_drops(self):
        self.write("old.json", discovery(3))
        self.write("new.json", discovery(2))
        self.assertEqual(self.chokepoint("search", "new.json", "--baseline", "old.json").returncode, 1)
        self.assertEqual(self.chokepoint("search", "old.json", "--baseline", "new.json").returncode, 0)

    def test_a_report_has_the_review(self):
        self.write("discovered.json", discovery(3))
        self.assertEqual(self.chokepoint("report", "discovered.json", "--out", "page.html").returncode, 0)
        self.assertIn("theft from portal", (self.folder / "page.html").read_text())

    def test_check_reads_these_files(self):
        self.write("route.yaml", route())
        self.write("broken.json", discovery(5))
        self.assertEqual(self.chokepoint("check", "route.yaml").returncode, 0)
        broken = self.chokepoint("check", "broken.json")
        self.assertEqual(broken.returncode, 2)
        self.assertIn("the threshold of the Safe Council must be a whole number from 1 to 4", broken.stderr)


if __name__ == "__main__":
    unittest.main()
