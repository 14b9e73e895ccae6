"""Services run out of memory, or of processor time."""
import contextlib
import os
import re
from pathlib import Path

from ..environment import HOST, Lab, write
from ..faults import degrade
from ..load import Traffic
from ..proof import logged
from ..servers import app_command, gunicorn, gunicorn_arguments
from . import experiment


@experiment
def out_of_memory(lab: Lab) -> Traffic:
    payment, port = gunicorn(lab, "payment", 0.1, threads=200), lab.free_port()
    write("web.js", f"""const http = require("http");
        http.createServer((request, response) => {{
            const held = new Array(262144).fill(0.5);  // 2 MB, until the answer
            const end = status => response.writeHead(status).end(String(held[request.url.length]));
            const pay = () => http.get("http://{HOST}:{payment}/", {{agent: false}},
                                       answer => answer.resume().on("end", () => end(200))).on("error", () => end(500));
            setTimeout(() => request.url.startsWith("/buy") ? pay() : end(200), 25 + 50 * Math.random());
        }}).listen({port}, "{HOST}");""")
    node = "node --max-old-space-size=64 --max-semi-space-size=1 web.js"
    lab.start("web", port, ["sh", "-c", f"ulimit -c 0; while :; do {node}; sleep 3; done"])
    degrade(lab, "payment", plus=3)
    lab.prove("crashes", logged("web", "JavaScript heap out of memory"))
    return Traffic(port, {"browse": 15, "buy": 15}, patience=5)


@experiment
def shared_core(lab: Lab) -> Traffic:
    """Needs a core that nothing else uses, so play it alone."""
    def start(name: str, takes: float, workers: int) -> int:
        port = lab.free_port()
        # Real-time priority would replace the fair scheduler, which is the subject here.
        on_core = f"chrt --other 0 nice -n -20 taskset -c {max(os.sched_getaffinity(0))}".split()
        return lab.start(name, port, on_core + app_command(name, takes, (), gunicorn_arguments(port, workers, 1), computes=True))

    def processor_seconds() -> float:
        workers = re.findall(r"worker with pid: (\d+)", Path("api.log").read_text() + Path("exporter.log").read_text())
        return sum(int(Path(f"/proc/{pid}/schedstat").read_text().split()[0]) for pid in workers) / 1e9

    if os.getsid(0) == os.getpid():  # Linux may share a core among sessions first, so raise the lab's own session too
        with contextlib.suppress(OSError):
            Path("/proc/self/autogroup").write_text("-20")
    api, exporter = start("api", 0.02, workers=4), start("exporter", 0.2, workers=8)
    lab.prove("processor seconds of both services in 20 s", processor_seconds, at_least=18, at_most=20.5, since=30)
    return Traffic(api, {"browse": 10, "export": 1}, patience=3, surge=6, surge_of="export", other_ports={"export": exporter})
