"""The kernel drops the packets between two servers."""
from ...figures import FAULT_END
from ..environment import HOST, Lab
from ..faults import drop_packets
from ..load import Traffic
from ..proof import output_of
from ..servers import gunicorn
from ..stores import mariadb, postgres
from . import experiment


def cut_open_connections(lab: Lab, port: int, until: int = FAULT_END) -> None:
    """All workers must have connected before the cut, because a new connection repeats its packets at other times."""
    drop_packets(lab, port, until)
    lab.prove("new connections", lambda: output_of(f"ss -Htn state syn-sent dport = :{port}").count("\n"), at_least=0, at_most=0)


@experiment
def partition_service(lab: Lab) -> Traffic:
    port_for_web = lab.free_port()
    payment = gunicorn(lab, "payment", 0.1, threads=200, options=f"-b {HOST}:{port_for_web}")
    web = gunicorn(lab, "web", 0.05, threads=16, needs=[{"http": port_for_web, "timeout": 2, "only_for": "buy"}])
    office = gunicorn(lab, "office", 0.05, threads=16, needs=[{"http": payment, "timeout": 2}])
    drop_packets(lab, port_for_web)
    return Traffic(web, {"browse": 16, "buy": 16, "refund": 8}, patience=3, other_ports={"refund": office})


@experiment
def partition_database(lab: Lab) -> Traffic:
    database = postgres(lab)
    cut_open_connections(lab, database)
    need = {"postgres": [database], "takes": 0.1, "only_for": "buy"}
    return Traffic(gunicorn(lab, "web", 0.05, workers=8, needs=[need]), {"browse": 15, "buy": 15}, patience=3, warm_up=40)


@experiment
def partition_mariadb(lab: Lab) -> Traffic:
    database = mariadb(lab)
    cut_open_connections(lab, database, until=53)
    need = {"mariadb": database, "query": "select 1"}
    return Traffic(gunicorn(lab, "web", 0.05, workers=12, needs=[need]), {"browse": 20}, patience=3, warm_up=60)
