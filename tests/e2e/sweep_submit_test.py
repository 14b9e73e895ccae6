"""Jobs fit the limits of Slurm and Kubernetes, cover every shard, and keep users' text as text."""

import json
import subprocess
import unittest

from workspace import Workspace


class Submit(Workspace):
    def submit(self, system, *words, out="results", about="A shop.", **sweep):
        self.scenario(about=about)
        self.write("sweep.yaml", {"sweep": "many", "scenario": "shop.yaml", "runs": 200000} | sweep)
        return self.chokepoint("sweep", "submit", "sweep.yaml", "--out", out, "--to", system, "--print", *words)

    def job(self, **options):
        return json.loads(self.submit("kubernetes", **options).stdout)["items"][1]

    def shards(self, name):
        return {path.name: path.read_bytes() for path in (self.folder / name).glob("*.pb")}

    def test_the_array_fits_the_default_of_slurm(self):
        self.assertIn("#SBATCH --array=0-999\n", self.submit("slurm").stdout)

    def test_few_tasks_give_all_shards_in_a_folder_with_any_name(self):
        out = "it's $(touch escaped) 5%a"
        for task, missing in [(1, "0-2"), (0, "0,2"), (2, "2")]:
            script = self.submit("slurm", "--max-tasks", "3", out=out, runs=7, shard_runs=1).stdout
            self.assertIn(f"--array={missing}\n", script)
            self.assertIn("5%%a/slurm-%a.log", script)
            subprocess.run(["/bin/sh", "-c", script], cwd=self.folder, env={"SLURM_ARRAY_TASK_ID": str(task)},
                           capture_output=True, check=True)
        self.chokepoint("sweep", "run", "sweep.yaml", "--out", "local")
        self.assertEqual(len(self.shards(out)), 7)
        self.assertEqual(self.shards(out), self.shards("local"))
        self.assertFalse((self.folder / "escaped").exists())

    def test_text_that_cannot_be_quoted_is_refused(self):
        for done in [self.submit("slurm", out="a\ntouch escaped"), self.submit("slurm", out="a\\b"),
                     self.submit("kubernetes", "--image", b"\xff"), self.submit("kubernetes", "--claim", "a\nb")]:
            self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertEqual({path.name for path in self.folder.iterdir()}, {"shop.yaml", "sweep.yaml"})

    def test_a_job_survives_the_loss_of_all_its_pods(self):
        spec = self.job(shard_runs=1)["spec"]
        self.assertEqual((spec["completions"], spec["parallelism"], spec["backoffLimit"]), (1000, 1000, 6000))
        self.assertEqual(spec["podFailurePolicy"]["rules"][0],
                         {"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget", "status": "True"}]})
        self.assertEqual(spec["template"]["spec"]["restartPolicy"], "Never")  # the policy requires it

    def test_each_sweep_has_its_own_valid_name_and_folder(self):
        jobs = [self.job(sweep="long-" * 20 + "name", runs=runs, out=f"results-{runs}") for runs in (1, 2)]
        self.assertNotEqual(jobs[0]["metadata"], jobs[1]["metadata"])
        for job in jobs:
            name = job["metadata"]["name"]
            self.assertRegex(name + "-99999", r"^[a-z0-9][-a-z0-9]{0,62}$")
            self.assertIn(f"--out /results/{name} ", job["spec"]["template"]["spec"]["containers"][0]["command"][2])

    def test_a_scenario_must_fit_a_config_map(self):
        self.assertIn("a ConfigMap holds at most 1048576", self.submit("kubernetes", about="x" * 2**20).stderr)


if __name__ == "__main__":
    unittest.main()
