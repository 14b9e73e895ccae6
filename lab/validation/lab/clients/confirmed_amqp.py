"""{"confirmed_amqp": PORT}: publishes a message, and waits until the broker confirms it. All threads share one channel."""
import functools
from typing import Any

from . import Need, amqp


@functools.cache
def channel_to(port: int) -> Any:
    channel = amqp.channel_to(port)
    channel.confirm_delivery()
    return channel


def call(need: Need, path: str) -> bool:
    with amqp.CHANNEL_LOCK:
        channel_to(need["confirmed_amqp"]).basic_publish("", amqp.QUEUE, path.encode())
    return True
