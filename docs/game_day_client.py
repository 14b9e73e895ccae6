#!/usr/bin/python3
"""Plays a plan through the controller's gRPC API, as docs/reference/api.md shows. Usage: game_day_client.py PLAN

Ctrl-C or SIGTERM aborts the game day. Exit code 0: it ended as met; 1: it ended otherwise; 2: there was an error.
"""

import json
import os
import pathlib
import signal
import sys

import grpc
from google.protobuf import json_format  # type: ignore[import]

from chokepoint.v1 import game_day_pb2 as day, game_days_pb2 as api, game_days_pb2_grpc as service, judge_pb2 as judge

VERSION = "0.10.0"  # of the .proto files; a controller of another version refuses this client


def connect() -> grpc.Channel:
    address = os.environ.get("CHOKEPOINT_CONTROLLER", "127.0.0.1:7443")
    options = [("grpc.primary_user_agent", f"chokepoint/{VERSION}")]
    paths = [os.environ.get(f"CHOKEPOINT_{name}") for name in ("AUTHORITY", "KEY", "CERTIFICATE")]
    if not any(paths):
        return grpc.insecure_channel(address, options)
    pems = [pathlib.Path(path).read_bytes() if path else None for path in paths]
    return grpc.secure_channel(address, grpc.ssl_channel_credentials(*pems), options)


def read_plan(path: str) -> day.GameDayPlan:
    try:
        fields = dict(json.loads(pathlib.Path(path).read_text(encoding="utf-8")))
        fields.pop("kind", None)  # names the kind of file, and is no field of the message
        return json_format.ParseDict(fields, day.GameDayPlan())
    except (TypeError, ValueError, json_format.ParseError) as error:
        raise ValueError(f"{path} is no plan: {error}\nhint: make one with chokepoint gameday plan") from error


def watch(controller: service.GameDaysStub, game_day: str) -> day.GameDayStatus:
    """Prints each new state, and returns the last status."""
    last = day.GameDayStatus()
    for status in controller.Watch(api.WatchRequest(id=game_day)):
        if status.state != last.state:
            print(day.GameDayState.Name(status.state), status.reason, flush=True)
        last = status
    return last


def play(controller: service.GameDaysStub, plan: day.GameDayPlan) -> day.GameDayStatus:
    game_day = controller.Submit(api.SubmitRequest(plan=plan)).id
    try:
        print("submitted", game_day, flush=True)
        controller.Start(api.StartRequest(id=game_day, scenario_sha256=plan.scenario_sha256,
                                          deployment_sha256=plan.deployment_sha256))
        return watch(controller, game_day)
    except KeyboardInterrupt:
        status = controller.Abort(api.AbortRequest(id=game_day, reason="interrupted"))
        # Abort only orders the reverts. The final state says whether the agents have verified them.
        return status if status.state == day.GAME_DAY_STATE_PLANNED else watch(controller, game_day)


def main() -> int:
    if len(sys.argv) != 2:
        print(__doc__, file=sys.stderr)
        return 2
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.default_int_handler)
    try:
        with connect() as channel:
            status = play(service.GameDaysStub(channel), read_plan(sys.argv[1]))
    except grpc.RpcError as error:
        print(f"{error.code().name}: {error.details()}", file=sys.stderr)
        if hint := dict(error.trailing_metadata() or ()).get("grpc-status-details-bin"):
            print("hint:", hint.decode(), file=sys.stderr)
        return 2
    except (OSError, ValueError) as error:
        print(error, file=sys.stderr)
        return 2
    print("verdict:", judge.Answer.Name(status.judgement.answer))
    return 0 if status.state == day.GAME_DAY_STATE_MET else 1


if __name__ == "__main__":
    sys.exit(main())
