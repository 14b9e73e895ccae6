"""What the targets of a bad day hit, and what is said about the rest."""

import random
import re
import unittest

from day_workspace import VENDOR, DayWorkspace, database, service
from further import usual_or_further

PARTS = [VENDOR, VENDOR | {"service": "stripe/payments"}, VENDOR | {"service": "aws/s3"}, {"type": "rpc"}, database(),
         {"type": "cdn", "hits": "0%"}, {"type": "dns"}, {"type": "certificate"}, {"type": "config"}, {"called": False},
         {"type": "queue", "external": True}, {"type": "cache", "fail_open": False}, {"type": "matching-engine"},
         VENDOR | {"in": "a", "service": "aws/ec2"}, {"members": ["x"], "quorum": 1}, {"replicas": 1}]


def guarded(keys, quorum):
    return {"scenario": "vault", "components": {
        "keys": {"type": "multisig", "members": [f"key-{number}" for number in range(keys)], "quorum": quorum},
        "vault": {"funds": {"amount": "9MUSD", "released_by": "keys"}}}}


class Targets(DayWorkspace):
    def test_whatever_stops_users_in_a_search_is_hit_or_named(self):
        parts = random.Random(1).sample(PARTS, len(PARTS))
        for first in range(0, len(parts), 4)[::usual_or_further(2, 1)]:
            components = {f"part-{number}": spec for number, spec in enumerate(parts[first:first + 4])}
            self.write("drawn.yaml", service({"variants": {"twin": {"about": "Two designs get the harm of each target."}}},
                                             **components))
            (review,) = self.data("search", "drawn.yaml", "--max-failures=1")
            weak = {failure["name"].split("/")[0] for finding in review["findings"] for one in [finding, *finding["alike"]]
                    for failure in one["failures"]} & components.keys()
            self.assertGreater(len(weak), 1)
            for days in "bad-days", "design-review":
                table = self.table("drawn.yaml", against=days)
                hit = {harm["target"].split("/")[0] for day in table["days"] for harm in day["cells"][0]["harms"]
                       if harm["ranges"]}
                self.assertEqual({name for name in weak - hit if name not in " ".join(table["remarks"])}, set(), components)

    def test_a_vendor_with_a_service_is_a_vendor(self):
        self.assertEqual(self.statuses("--day=vendor-hangs", against="bad-days", shop=service(pay=PARTS[1])), ["FAILS"])

    def test_a_standby_runs_the_same_code_as_its_primary(self):
        days = [f"--day={name}" for name in ("bad-release", "config-change", "dormant-defect", "database-fails", "data-lost")]
        standby = {"engine": {"standby": {"in": "b", "behind": "1s", "takes": "30s"}}}
        for kind in {"type": "matching-engine"}, {"replicas": 1}:
            self.write("shop.yaml", service({"variants": {"standby": {"components": standby}}}, engine=kind | {"in": "a"}))
            said = self.chokepoint("compare", "shop.yaml", "--against", "design-review", *days).stdout
            self.assertNotIn("Choose standby", said)
            self.assertEqual("a database loses its data" in said, "type" not in kind, said)

    def test_a_managed_balancer_gets_no_releases_and_is_no_vendor(self):
        days = [f"--day={name}" for name in ("bad-release", "config-change", "vendor-hangs", "wrong-answers", "machine-fails")]
        for fields in {"in": ["a", "b"]}, VENDOR:
            design = service({"capabilities": {"buy": "lb"}, "variants": {"twin": {"about": "The same."}}})
            design["components"]["lb"] = fields | {"service": "aws/alb", "needs": "web"}
            table = self.table(*days, against="design-review", shop=design)
            harms = [harm for day in table["days"] for harm in day["cells"][0].get("harms", [])]
            self.assertEqual({harm["target"].split("/")[0] for harm in harms}, {"web"})

    def test_a_standby_hides_no_application_from_a_release(self):
        self.day({"bad_version": "any application", "for": "10min"})
        design = service({"variants": {"twin": {"about": "The same."}}}, engine={"in": "a", "replicas": 1, "standby": "b"})
        harms = self.table(shop=design)["days"][0]["cells"][0]["harms"]
        self.assertEqual({harm["target"] for harm in harms}, {"engine", "web"})

    def test_any_count_and_common_words(self):
        for count, status in ("12", "holds"), ("thirteen", "FAILS"), ("9" * 30, "FAILS"):
            self.day({"lying": f"any {count} signers"}, {"robbed": "every multisig"})
            self.assertEqual(self.statuses(bridge=guarded(19, 13)), [status])
        for target in "any AZ", "all DBs", "any server", "every database", "any matching engine":
            self.day({"down": target, "for": "20min"})
            self.assertEqual(self.statuses(shop=service(db=database(), book={"type": "matching-engine"})), ["FAILS"])

    def gate_with(self, target):
        self.write("days.yaml", {"bad_days": "ours", "days": [
            {"name": name, "phases": [{"slow": hit, "by": "1ms", "for": "5min"}]}
            for name, hit in (("mild", "web"), ("odd", target))]})
        done = self.chokepoint("compare", "shop.yaml", "--against", "days.yaml", "--fail-on", "system")
        guess = re.search("did you mean '([^']*)'", " ".join(done.stdout.split()))
        return done.returncode, guess and guess[1]

    def test_a_misspelt_target_fails_a_gate_and_an_absent_one_does_not(self):
        self.write("shop.yaml", service(orders={"in": ["a", "b"]}, pay=PARTS[1]))
        for target, meant in (("Orders", "orders"), ("any-zone", "any zone"), ("strpie", "stripe"), ("order", "orders"),
                              ("ordars", "orders"), ("or.ders", "orders"), ("wbe", "web")):
            self.assertEqual(self.gate_with(target), (2, meant), target)
        for target in "kafka", "orders2", "web/7":
            self.assertEqual(self.gate_with(target), (0, None), target)

    def test_a_name_of_another_design_only_gets_a_warning(self):
        self.write("shop.yaml", service(**{"users-db": database(), "cart-db": database(), "pay": PARTS[1],
                                           "us-west-2": {}, "ap-south-1": {}, "europe-west1-b": {}}))
        for target, similar in (("orders-db", "users-db"), ("card-db", "cart-db"), ("us-east-1", "us-west-2"),
                                ("af-south-1", "ap-south-1"), ("europe-west2-b", "europe-west1-b"), ("db", "any db"),
                                ("us-west-2a", "us-west-2"), ("cat-db", "cart-db"),
                                ("vendor", "any vendor")):
            self.assertEqual(self.gate_with(target), (0, similar), target)

    def test_a_certificate_expires_unless_it_is_renewed_early(self):
        yearly = {"type": "certificate", "ttl": "365d"}
        self.assertEqual(self.statuses("--day=certificate-expires", against="design-review", late=service(tls=yearly),
                                       early=service(tls=yearly | {"renew": "300d"})), ["FAILS", "holds"])

    def test_a_flaw_that_the_run_does_not_wait_for_is_unknown(self):
        for length, status in ({}, "unknown"), ({"for": "31d"}, "FAILS"):
            self.day({"robbed": "any vault", "how": {"found_in": "30d"}} | length)
            self.assertEqual(self.statuses(vault=guarded(3, 2)), [status])

    def test_an_own_type_keeps_its_meaning_and_a_derived_one_its_role(self):
        self.day({"down": "any rpc", "for": "20min"})
        own = service({"types": {"rpc": {"replicas": 3}}}, node={"type": "rpc"})
        derived = service({"types": {"paid": {"type": "rpc"}}}, node={"type": "paid"})
        self.assertEqual(self.statuses(own=own, derived=derived), ["no target", "FAILS"])
        self.assertFalse(self.data("run", "own.yaml")["design"]["components"]["node"]["external"])

    def test_each_template_runs(self):
        for kind in "shop", "exchange", "bridge":
            self.assertEqual(self.chokepoint("new", f"{kind}.yaml", "--from", kind).returncode, 0)
            self.assertEqual(self.data("run", f"{kind}.yaml")["judgement"]["answer"], "ANSWER_FAILS")

    def test_a_file_of_days_is_quoted_and_never_replaced(self):
        self.day({"down": "any gizmo"})
        (self.folder / "plain.yaml").write_text("bad_days: ours\ndays: [{name: x, phases: [{down: any gizmo}]}]\n")
        for name in "days.yaml", "plain.yaml":
            self.assertIn("target 'gizmo'", self.chokepoint("check", name).stderr)
            self.assertIn("a list of bad days", self.chokepoint("compare", "first", "starter", "--markdown", name).stderr)


if __name__ == "__main__":
    unittest.main()
