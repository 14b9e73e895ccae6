"""Starts Debian's servers, and returns their ports. What is not set here or in an experiment is the server's default."""
import glob
import json
import os
import shlex
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from .environment import HOST, Lab, LabError, unprivileged, write

Need = dict[str, Any]  # the fields of app.Need


def app_command(name: str, takes: float, needs: Sequence[Need], arguments: str) -> list[str]:
    return ["env", "LAB_APP=" + json.dumps({"name": name, "takes": takes, "needs": needs}),
            f"PYTHONPATH={Path(__file__).parents[2]}", sys.executable, "-B", "-m", *arguments.split()]


def gunicorn_arguments(port: int, workers: int, threads: int) -> str:
    return f"gunicorn -b {HOST}:{port} --preload -w {workers} --threads {threads} --timeout 120 validation.lab.app"


def gunicorn(lab: Lab, name: str, takes: float, workers: int = 1, threads: int = 1, needs: Sequence[Need] = ()) -> int:
    """Sync workers, or gthread with `threads`."""
    port = lab.free_port()
    return lab.start(name, port, app_command(name, takes, needs, gunicorn_arguments(port, workers, threads)))


def consumer(lab: Lab, name: str, broker: int, takes: float, threads: int, needs: Sequence[Need]) -> None:
    lab.spawn(name, app_command(name, takes, needs, f"validation.lab.consumer {broker} {threads}"))
    lab.wait_until(name, lambda: "subscribed" in Path(f"{name}.log").read_text())


def monit_command(name: str, interval: int, rules: str) -> list[str]:
    files = "".join(f'set {kind}file "{Path.cwd()}/{name}.monit-{kind}"\n' for kind in ("pid", "id", "state"))
    return ["monit", "-I", "-c", str(write(f"{name}.monitrc", f"set daemon {interval}\n{files}{rules}", mode=0o600))]


def supervised_gunicorn(lab: Lab, name: str, takes: float, workers: int, startup: int) -> int:
    """Monit checks it every 2 s, and kills and restarts it after three checks without an answer in 1 s."""
    port, group = lab.free_port(), Path(f"{name}.pgid").absolute()
    command = app_command(name, takes, (), f"{gunicorn_arguments(port, workers, 1)} --pid {name}.pid")
    enter = f"cd {shlex.quote(os.getcwd())} || exit"
    start = write(f"{name}.start", f"{enter}; echo $$ > {group.name}; sleep {startup}\n"
                                   f"exec {shlex.join(command)} >> {name}.log 2>&1")
    stop = write(f"{name}.stop", f"{enter}; kill -KILL -$(cat {group.name}); rm {group.name} {name}.pid")
    lab.detached_groups.append(group)
    return lab.start(f"monit-{name}", port, monit_command(name, 2, f"""
        check process {name} with pidfile "{Path.cwd()}/{name}.pid"
          start program = "/usr/bin/setsid -f /bin/sh '{start}'" with timeout 120 seconds
          stop program = "/bin/sh '{stop}'"
          if failed host {HOST} port {port} protocol http request "/health" with timeout 1 seconds for 3 cycles then restart"""))


def tomcat(lab: Lab, takes: float, connector: str) -> int:
    port, home = lab.free_port(), "/usr/share/tomcat10"
    write("tomcat/conf/server.xml", f"""<Server port="-1"><Service name="lab">
        <Connector address="{HOST}" port="{port}" {connector}/>
        <Engine name="lab" defaultHost="lab"><Host name="lab" appBase="webapps"/></Engine></Service></Server>""")
    write("tomcat/conf/web.xml", """<web-app><servlet><servlet-name>jsp</servlet-name>
        <servlet-class>org.apache.jasper.servlet.JspServlet</servlet-class></servlet></web-app>""")
    write("tomcat/webapps/ROOT/work.jsp",
          f'<%@ page session="false" %><% Thread.sleep(Math.round({1000 * takes} * (0.5 + Math.random()))); %>ok')
    write("tomcat/webapps/ROOT/WEB-INF/web.xml", """<web-app>
        <servlet><servlet-name>work</servlet-name><jsp-file>/work.jsp</jsp-file></servlet>
        <servlet-mapping><servlet-name>work</servlet-name><url-pattern>/read/*</url-pattern></servlet-mapping></web-app>""")
    return lab.start("tomcat", port, [
        "java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", f"-Dcatalina.home={home}",
        "-Dcatalina.base=tomcat", "-cp", f"{home}/bin/tomcat-juli.jar:{home}/bin/bootstrap.jar:{home}/lib/*",
        "org.apache.catalina.startup.Bootstrap"])


def nginx(lab: Lab, backends: Sequence[int], http: str = "", server: str = "", backend: str = "") -> int:
    port = lab.free_port()
    upstream = "".join(f"server {HOST}:{target} {backend};" for target in backends)
    paths = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    write("nginx.conf", f"""daemon off; pid nginx.pid; events {{ worker_connections 8000; }}
        http {{ access_log off; {paths} {http} upstream app {{ {upstream} }}
                server {{ listen {HOST}:{port}; {server} location / {{ proxy_pass http://app; }} }} }}""")
    return lab.start("nginx", port, nginx_command())


def nginx_command() -> list[str]:
    return ["/usr/sbin/nginx", "-e", "stderr", "-p", os.getcwd(), "-c", "nginx.conf"]


def haproxy(lab: Lab, backends: Sequence[int], *lines: str, backend: str = "") -> int:
    port = lab.free_port()
    write("haproxy.cfg", "\n".join([
        "global", "maxconn 4000", "nbthread 1", "defaults", "mode http", "timeout connect 5s",
        "timeout client 50s", "timeout server 50s", "listen app", f"bind {HOST}:{port}", *lines,
        *(f"server s{target} {HOST}:{target} {backend}" for target in backends)]))
    return lab.start("haproxy", port, "/usr/sbin/haproxy -db -f haproxy.cfg".split())


def varnish(lab: Lab, origin: int) -> int:
    """A request for /flush empties the cache."""
    port = lab.free_port()
    file = write("lab.vcl", f"""vcl 4.1; backend origin {{ .host = "{HOST}"; .port = "{origin}"; }}
        sub vcl_recv {{ if (req.url == "/flush") {{ ban("obj.status != 0"); return (synth(200)); }} }}""")
    options = f"-F -j none -T none -a {HOST}:{port} -t 3600 -s malloc,32m -p vsl_space=1m".split()
    return lab.start("varnish", port, ["/usr/sbin/varnishd", *options, "-f", str(file), "-n", f"{Path.cwd()}/varnish"])


def redis(lab: Lab) -> int:
    port = lab.free_port()
    return lab.start("redis", port, f"redis-server --bind {HOST} --port {port}".split())


def postgres_program(name: str) -> str:
    if programs := glob.glob(f"/usr/lib/postgresql/*/bin/{name}"):
        return max(programs)
    raise LabError("PostgreSQL is not installed; ./dev validate installs it")


def postgres(lab: Lab, name: str = "postgres", options: str = "", primary: int | None = None) -> int:
    """With `primary`, a streaming standby of the server at that port."""
    port, account = lab.free_port(), unprivileged()
    os.mkdir(name, 0o700)
    os.chown(name, account.get("user", -1), account.get("group", -1))
    create = (f"{postgres_program('pg_basebackup')} -R -c fast -h {HOST} -p {primary}" if primary
              else f"{postgres_program('initdb')} -A trust --no-locale")
    lab.run(f"create-{name}", f"{create} -N -U lab -D {name}".split(), **account)
    command = f"{postgres_program('postgres')} -D {name} -h {HOST} -p {port} -F -c unix_socket_directories= {options}"
    lab.spawn(name, command.split(), **account)
    lab.wait_until(name, lambda: "ready to accept" in Path(f"{name}.log").read_text())
    return port


def pgbouncer(lab: Lab, database: int, pool_size: int) -> int:
    port = lab.free_port()
    write("pgbouncer.ini", "\n".join([
        "[databases]", f"postgres = host={HOST} port={database} user=lab", "[pgbouncer]",
        f"listen_addr = {HOST}", f"listen_port = {port}", "unix_socket_dir =", "auth_type = any",
        "pool_mode = transaction", "max_client_conn = 500", f"default_pool_size = {pool_size}"]))
    return lab.start("pgbouncer", port, ["/usr/sbin/pgbouncer", "pgbouncer.ini"], **unprivileged())


def rabbitmq(lab: Lab) -> int:
    port, mapper, home = lab.free_port(), lab.free_port(), Path("rabbitmq").absolute()
    # Erlang would otherwise start a port mapper that listens everywhere and outlives the run.
    lab.start("epmd", mapper, f"epmd -address {HOST} -port {mapper}".split())
    settings = {
        "PATH": os.defpath, "HOME": home, "LANG": "C.UTF-8", "ERL_EPMD_PORT": mapper, "ERL_EPMD_ADDRESS": HOST,
        "ERL_FLAGS": "+S 1 +sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
        "RABBITMQ_NODENAME": "lab@localhost", "RABBITMQ_DIST_PORT": lab.free_port(),
        "RABBITMQ_CONFIG_FILE": write("rabbitmq/rabbitmq.conf", f"listeners.tcp.1 = {HOST}:{port}"),
        "RABBITMQ_ENABLED_PLUGINS_FILE": write("rabbitmq/plugins", "[]."), "RABBITMQ_CONF_ENV_FILE": home / "none",
        "RABBITMQ_ADVANCED_CONFIG_FILE": home / "none.config",
        "RABBITMQ_MNESIA_BASE": home / "data", "RABBITMQ_LOG_BASE": home, "RABBITMQ_LOGS": "-",
        "RABBITMQ_ALLOW_INPUT": "true", "RABBITMQ_SERVER_START_ARGS": "-noinput",  # stays in its process group
    }
    return lab.start("rabbitmq", port, ["/usr/lib/rabbitmq/bin/rabbitmq-server"],
                     env={name: str(value) for name, value in settings.items()})
