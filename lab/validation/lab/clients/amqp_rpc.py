"""{"amqp_rpc": PORT, "timeout": SECONDS}: publishes a message, and waits for the reply of a consumer.

Each thread keeps its connection. The message stays in the queue when its sender gives up.
"""
import time
import uuid
from typing import Any

import pika

from ..environment import HOST
from . import Need, amqp, thread_connections

REPLIES = "amq.rabbitmq.reply-to"


def connect(port: int) -> tuple[Any, dict[str, bytes]]:
    """A channel, and the replies that it receives, by their correlation id."""
    channel = pika.BlockingConnection(pika.ConnectionParameters(HOST, port, heartbeat=0)).channel()
    replies: dict[str, bytes] = {}
    channel.basic_consume(REPLIES, lambda _channel, _delivery, reply, body: replies.update({reply.correlation_id: body}),
                          auto_ack=True)
    return channel, replies


def call(need: Need, path: str) -> bool:
    port, kept = need["amqp_rpc"], thread_connections()
    if port not in kept:
        kept[port] = connect(port)
    channel, replies = kept[port]
    request, deadline = uuid.uuid4().hex, time.monotonic() + need["timeout"]
    channel.basic_publish("", amqp.QUEUE, path.encode(), pika.BasicProperties(reply_to=REPLIES, correlation_id=request))
    while request not in replies:
        if (remaining := deadline - time.monotonic()) <= 0:
            raise TimeoutError("no reply")
        channel.connection.process_data_events(remaining)
    return replies.pop(request) == b"ok"
