"""Controllers and agents read what their predecessors left, and misread nothing."""

import contextlib
import json
import signal
import sqlite3
import struct
import subprocess
import unittest
import zlib
from pathlib import Path

from fixture import ReleasedFiles, read_json


def journal_record(text):
    """A record of the 0.1 journal, encoded with the schema of that release."""
    payload = subprocess.run(
        ["protoc", "-I0.1/schema", "--encode=chokepoint.v1.JournalEntry", "chokepoint/v1/journal.proto"],
        input=text.encode(), capture_output=True, check=True).stdout
    return b"ckp1" + struct.pack("<II", len(payload), zlib.crc32(payload)) + payload


def process_status(process):
    return Path(f"/proc/{process.pid}/stat").read_text().split()


class Database(ReleasedFiles):
    def test_a_database_of_0_2_opens(self):
        controller, _ = self.start_controller("0.2-gamedays/database")
        lines = self.call(f"gameday list {controller}").stdout.splitlines()
        dated = [line for line in lines if " UTC: " in line]
        self.assertTrue(dated)
        self.assertEqual([line for line in lines if line not in dated],
                         Path("0.2-gamedays/database/list.txt").read_text().splitlines())
        self.call(f"gameday show tickets-e88a20c5 --out shown {controller}")
        stored, shown = read_json("0.2-gamedays/record/record.json"), read_json("shown/record.json")
        self.assertEqual(shown["outcome"], stored["outcome"])
        self.assertEqual(*([(v["name"], v["met"], v["value"]) for v in r["verdicts"]] for r in (stored, shown)))
        self.assertEqual(*([(i["subject"], i["state"], i["to_s"]) for i in r["intervals"]] for r in (stored, shown)))
        self.call("audit --config local.yaml", program="chokepoint-controller")

    def test_a_delay_of_0_1_is_still_a_delay(self):
        controller, _ = self.start_controller("0.1/database")
        self.call(f"gameday show slow-zone-1 --out shown {controller}", (0, 1))
        for name in ["plan", "record"]:
            self.assertEqual({one["state"] for one in read_json(f"shown/{name}.json")["injections"]}, {"STATE_SLOW"})
        self.assertEqual(read_json("shown/record.json")["outcome"], "OUTCOME_MET")

    def test_a_newer_database_is_refused(self):
        with contextlib.closing(sqlite3.connect("0.1/database/controller.db")) as database:
            database.execute("PRAGMA user_version = 99")
        Path("local.yaml").write_text(json.dumps({"controller": "a", "state": str(Path("0.1/database").resolve())}))
        for command in ["run", "audit"]:
            self.assertIn("newer", self.call(f"{command} --config local.yaml", (3,), "chokepoint-controller").stderr)


class Journal(ReleasedFiles):
    def agent(self, command, state=".", codes=(0,)):
        Path("agent.yaml").write_text(json.dumps({"agent": "a", "state": str(Path(state).resolve())}))
        done = self.call(f"{command} --config agent.yaml", codes, "chokepoint-agent")
        return done.stdout + done.stderr

    def test_a_journal_of_0_2_opens(self):
        listed = self.agent("status", "0.2-gamedays/journal")
        self.assertEqual(listed.count("tickets-"), 3)
        self.assertNotIn("unreadable", listed)

    def test_a_cover_of_an_earlier_boot_is_gone(self):
        entry = Path("0.2-gamedays/journal/fault-tickets-8647d9c9-001")
        entry = entry.rename(entry.name)
        self.assertIn("no active faults", self.agent("revert"))
        self.assertFalse(entry.exists())

    def test_a_newer_entry_is_named(self):
        Path("fault-x").write_bytes(b"\x0a\x01x\xc0\x3e\x63")
        self.assertIn("fault-x has format version 99", self.agent("status"))

    def test_a_process_that_0_1_paused_is_continued(self):
        process = self.enterContext(subprocess.Popen(["sleep", "600"]))
        self.addCleanup(process.kill)
        process.send_signal(signal.SIGSTOP)
        boot = Path("/proc/sys/kernel/random/boot_id").read_text().strip()
        identity = f'pid: {process.pid} started: {process_status(process)[21]} boot: "{boot}"'
        record = journal_record('id: "x" step: JOURNAL_STEP_PREPARED object: "process web" '
                                f"undo {{continue_process {{processes {{{identity}}}}}}}")
        Path("journal").write_bytes(record + record[:20])  # a crash tore the last record
        self.assertIn("process web", self.agent("status"))
        self.assertEqual(process_status(process)[2], "T")
        self.agent("revert")
        self.assertNotEqual(process_status(process)[2], "T")
        self.assertEqual(Path("journal").read_bytes(), record + journal_record('id: "x" step: JOURNAL_STEP_REVERTED'))
        self.assertIn("no active faults", self.agent("status"))

    def test_a_file_that_0_1_changed_is_not_called_reverted(self):
        record = journal_record('id: "x" step: JOURNAL_STEP_PREPARED object: "file rules" '
                                'undo {restore_file {path: "rules" aside: "rules.aside"}}')
        Path("journal").write_bytes(record)
        self.assertIn("the version that injected", self.agent("revert", codes=(4,)))
        self.assertEqual(Path("journal").read_bytes(), record)

    def test_damage_is_not_taken_for_no_faults(self):
        record = journal_record('id: "x" step: JOURNAL_STEP_REVERTED')
        for at in range(len(record)):
            Path("journal").write_bytes(record[:at] + bytes([record[at] ^ 0xff]) + record[at + 1:] + record)
            self.assertIn("unreadable", self.agent("status"))


if __name__ == "__main__":
    unittest.main()
