"""A failure uses up an allowance: a backlog, a grace time, a lag or a number of retries."""
import glob
import os
from pathlib import Path

from ..environment import HOST, Lab, LabError, write
from ..faults import freeze, kill
from ..load import Traffic
from ..proof import logged, printed
from ..proxies import nginx, varnish_with
from ..servers import gunicorn
from ..stores import redis
from . import experiment


@experiment
def fpm_full_backlog(lab: Lab) -> Traffic:
    programs, socket = glob.glob("/usr/sbin/php-fpm[0-9]*"), Path("fpm.socket").absolute()
    if not programs:
        raise LabError("PHP-FPM is not installed; ./dev validate installs it")
    script = write("work.php", "<?php usleep(random_int(125000, 375000)); echo 'ok';")
    file = write("fpm.conf", "\n".join([
        "[global]", f"error_log = {Path.cwd()}/fpm.log", "[lab]", f"listen = {socket}", "listen.mode = 0666",
        "listen.backlog = 16", "pm = static", "pm.max_children = 4", *(["user = nobody"] if os.geteuid() == 0 else [])]))
    lab.spawn("fpm", [max(programs), "-n", "-F", "-y", str(file)])
    lab.wait_until("fpm", logged("fpm", "ready to handle connections"))
    proxy = nginx(lab, [lab.free_port()], server=f"""location /read {{ fastcgi_pass unix:{socket};
        fastcgi_param SCRIPT_FILENAME {script}; fastcgi_param REQUEST_METHOD GET; }}""")
    lab.prove("connections that the full socket refused", logged("nginx", "Resource temporarily unavailable"), at_least=50)
    return Traffic(proxy, {"read": 10}, patience=2, retries=1, surge=4)


@experiment
def grace_runs_out(lab: Lab) -> Traffic:
    origin = gunicorn(lab, "origin", 0.1, threads=20)
    proxy = varnish_with(lab, f"""backend origin {{ .host = "{HOST}"; .port = "{origin}"; }}
        sub vcl_backend_response {{ set beresp.ttl = 5s; }}""")
    kill(lab, "origin")
    counter = f"varnishstat -1 -n {Path.cwd()}/varnish -f MAIN."
    lab.prove("fetches that failed", printed(f"{counter}backend_fail", r"backend_fail +(\d+)"), at_least=50)
    lab.prove("answers with an expired entry", printed(f"{counter}cache_hit_grace", r"cache_hit_grace +(\d+)"), at_least=10)
    return Traffic(proxy, {"read": 30}, patience=3, keys=10, warm_up=10)


@experiment
def lagging_replica_stops_writes(lab: Lab) -> Traffic:
    primary = redis(lab, "primary", "--repl-diskless-sync-delay 0 --min-replicas-to-write 1")
    redis(lab, "replica", f"--replicaof {HOST} {primary} --dbfilename replica.rdb")
    lab.wait_until("primary", printed(f"redis-cli -p {primary} info replication", r"good_slaves:(\d+)"))
    freeze(lab, "replica")
    lab.prove("writes that the primary refused", logged("web", "call failed: .*NOREPLICAS"), at_least=20)
    web = gunicorn(lab, "web", 0.05, threads=8, needs=[{"redis_shards": [primary], "timeout": 1, "only_for": "order"}])
    return Traffic(web, {"order": 12, "view": 12}, patience=3)


@experiment
def backoff_holds_threads(lab: Lab) -> Traffic:
    payment = gunicorn(lab, "payment", 0.1, threads=50)
    web = gunicorn(lab, "web", 0.05, threads=12,
                   needs=[{"retrying_http": payment, "retries": 4, "backoff": 0.25, "only_for": "buy"}])
    kill(lab, "payment")
    lab.prove("calls that used up their retries", logged("web", "call failed: MaxRetryError"), at_least=20)
    return Traffic(web, {"browse": 15, "buy": 6}, patience=3)
