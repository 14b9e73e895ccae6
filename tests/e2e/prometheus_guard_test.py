"""Guards that query a real Prometheus on the loopback interface. Usage: prometheus_guard_test.py BIN_FOLDER

Exits 77 (skipped) without Prometheus.
"""

import base64
import http.server
import json
import pathlib
import shutil
import socket
import sys
import threading
import unittest
import urllib.parse
import urllib.request

from network import wait
from shop_on_staging import SCENARIO, Shop, free_port

Shop.bin = pathlib.Path(sys.argv[1])
CREDENTIALS = base64.b64encode(b"guard:s3cret").decode()
PASSWORD_HASH = "$2b$04$abcdefghijklmnopqrstuuLZYjhNQAOdpbzt4WxWlUHjv1wsyH5DG"  # bcrypt of s3cret
QUERIES = {
    "all-up": "query: shop_up, at_least: 1",
    "errors": "query: 'sum(rate(shop_errors_total[5s]))', at_most: 0, no_data: pass",  # the counter was never used
    "misspelt": "query: shop_erors, at_most: 0",
    "ratio": "query: '(shop_up * 0) / (shop_up * 0)', at_most: 0.1, no_data: pass",  # NaN
}


class Exporter(http.server.BaseHTTPRequestHandler):
    """Only the series in the middle follows the shop, so neither the first nor the last one is enough."""

    def do_GET(self):
        with socket.socket() as shop:
            is_up = shop.connect_ex(("127.0.0.1", self.server.shop_port)) == 0
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        for zone, value in [("a", 1), ("b", int(is_up)), ("c", 1)]:
            self.wfile.write(f'shop_up{{zone="{zone}"}} {value}\n'.encode())

    def log_message(self, *words):
        pass


class PrometheusGuards(Shop):
    def prepare(self):
        exporter = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Exporter)
        exporter.shop_port = self.shop_port
        threading.Thread(target=exporter.serve_forever, daemon=True).start()
        self.addCleanup(exporter.server_close)
        self.addCleanup(exporter.shutdown)
        self.write("prometheus.yaml", json.dumps({"scrape_configs": [{
            "job_name": "shop", "scrape_interval": "1s",
            "static_configs": [{"targets": [f"127.0.0.1:{exporter.server_port}"]}]}]}))
        self.write("web.yaml", json.dumps({"basic_auth_users": {"guard": PASSWORD_HASH}}))
        self.write("credentials", CREDENTIALS + "\n")
        self.prometheus = f"127.0.0.1:{free_port()}"
        self.spawn("prometheus", [
            "prometheus", f"--config.file={self.folder}/prometheus.yaml", f"--web.config.file={self.folder}/web.yaml",
            f"--storage.tsdb.path={self.folder}/series", f"--web.listen-address={self.prometheus}"])

    def more_probes(self):
        headers = f"headers: {{authorization: {{scheme: Basic, file: {self.folder}/credentials}}}}"
        return "".join(f", {name}: {{prometheus: {{url: 'http://{self.prometheus}', {query}, {headers}}}}}"
                       for name, query in QUERIES.items())

    def count(self, query):
        request = urllib.request.Request(f"http://{self.prometheus}/api/v1/query?query={urllib.parse.quote(query)}",
                                         headers={"Authorization": f"Basic {CREDENTIALS}"})
        try:
            with urllib.request.urlopen(request, timeout=5) as answer:
                return len(json.load(answer)["data"]["result"])
        except OSError:
            return 0

    def test_one_series_of_three_aborts_and_absent_errors_do_not(self):
        self.assertTrue(wait(lambda: self.count("shop_up == 1") == 3, 90), self.logs())
        checks = ", ".join(f"{name}: {{every: 200ms, timeout: 10s}}" for name in QUERIES if name != "misspelt")
        self.write("deployment.yaml", self.deployment(guards=f"outside_band: 1min, checks: {{{checks}}}"))
        self.write("scenario.yaml", SCENARIO.replace("horizon: 8s", "horizon: 60s").replace("for: 3s", "for: 50s"))
        self.plan()

        done = self.gameday("start", str(self.folder / "plan.json"), "--out", str(self.folder / "record"))

        self.assertEqual(done.returncode, 3, done.stdout + done.stderr + self.logs())
        text = (self.folder / "record" / "record.json").read_text()
        origin = json.loads(text)["game_day"]
        self.assertRegex(origin["ended"], """the check 'all-up' failed: 1 of 3 series fail, such as .*zone="b".*: 0, less""")
        self.assertNotIn(CREDENTIALS, text + done.stdout + done.stderr + self.logs())
        self.nothing_is_in_place()

    def test_a_guard_without_data_refuses_the_game_day(self):
        self.assertTrue(wait(lambda: self.count("shop_up == 1") == 3, 90), self.logs())
        self.write("deployment.yaml", self.deployment(guards="checks: {misspelt: {every: 200ms, timeout: 10s}}"))
        self.plan()

        done = self.gameday("start", str(self.folder / "plan.json"))

        self.assertNotEqual(done.returncode, 0)
        self.assertRegex(" ".join((done.stdout + done.stderr).split()),
                         "the check 'misspelt' failed: the query has no data.*no_data.*nothing was injected")


if __name__ == "__main__":
    if shutil.which("prometheus") is None:
        print("skipped: Prometheus is not installed")
        sys.exit(77)
    unittest.main(argv=sys.argv[:1], verbosity=2)
