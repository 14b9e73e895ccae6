"""The application of app.py as an origin: its successful answers have the Cache-Control header in LAB_CACHE_CONTROL."""
import os
from collections.abc import Callable
from typing import Any

from . import app

CACHE_CONTROL = os.environ["LAB_CACHE_CONTROL"]


def application(environ: dict[str, Any], start_response: Callable[..., object]) -> list[bytes]:
    def start_with_header(status: str, headers: list[tuple[str, str]]) -> object:
        return start_response(status, [*headers, ("Cache-Control", CACHE_CONTROL)] if status.startswith("200") else headers)

    return app.application(environ, start_with_header)
