"""{"nats": PORT, "timeout": SECONDS}: sends a request on a new connection, and waits for the reply."""
import socket
import uuid
from collections.abc import Iterator

from ..environment import HOST
from . import Need

SUBJECT = "jobs"


def connect(port: int, subscription: str, timeout: float | None = None) -> socket.socket:
    connection = socket.create_connection((HOST, port), timeout)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    connection.sendall(f'CONNECT {{"verbose":false}}\r\nSUB {subscription} 1\r\n'.encode())
    return connection


def publish(connection: socket.socket, subjects: str, text: str) -> None:
    """`subjects` is the destination, and optionally the subject for the reply."""
    connection.sendall(f"PUB {subjects} {len(text)}\r\n{text}\r\n".encode())


def messages(connection: socket.socket) -> Iterator[tuple[str, str]]:
    """The subject for the reply, if any, and the single line of each message. Answers the server's pings."""
    with connection.makefile() as lines:
        for line in lines:
            if line.startswith("PING"):
                connection.sendall(b"PONG\r\n")
            elif line.startswith("MSG"):
                yield "".join(line.split()[3:-1]), lines.readline().strip()


def call(need: Need, path: str) -> bool:
    inbox = uuid.uuid4().hex
    with connect(need["nats"], inbox, need["timeout"]) as connection:
        publish(connection, f"{SUBJECT} {inbox}", path)
        return next(messages(connection))[1] == "ok"
