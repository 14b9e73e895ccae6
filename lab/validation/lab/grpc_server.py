"""Runs the application as a gRPC server. Arguments: PORT THREADS."""
import sys
from concurrent.futures import ThreadPoolExecutor

import grpc

from . import app
from .environment import HOST


def serve(port: int, threads: int) -> None:
    get = grpc.unary_unary_rpc_method_handler(lambda path, _: b"ok" if app.handle(path.decode()) else b"no")
    server = grpc.server(ThreadPoolExecutor(threads), [grpc.method_handlers_generic_handler("lab", {"Get": get})])
    server.add_insecure_port(f"{HOST}:{port}")
    server.start()
    server.wait_for_termination()


if __name__ == "__main__":
    serve(*map(int, sys.argv[1:]))
