"""{"reconnecting_amqp": PORT}: publishes a message, and waits until the broker confirms it.

Each thread keeps its connection, and opens a new one after an error.
"""
import pika

from ..environment import HOST
from . import Need, amqp, thread_connections


def call(need: Need, path: str) -> bool:
    port, kept = need["reconnecting_amqp"], thread_connections()
    if port not in kept or not kept[port].is_open:
        channel = pika.BlockingConnection(pika.ConnectionParameters(HOST, port, heartbeat=0)).channel()
        channel.queue_declare(amqp.QUEUE)
        channel.confirm_delivery()
        kept[port] = channel
    kept[port].basic_publish("", amqp.QUEUE, path.encode())
    return True
