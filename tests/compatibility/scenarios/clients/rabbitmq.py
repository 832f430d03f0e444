"""rabbitmq.py HOST: a set in a quorum queue. A read takes all messages and gives them back."""
import sys

import pika

import line_protocol


def connect():
    connection = pika.BlockingConnection(pika.ConnectionParameters(sys.argv[1]))
    channel = connection.channel()
    channel.queue_declare("elements", durable=True, arguments={"x-queue-type": "quorum"})
    channel.confirm_delivery()

    def read(key):
        with connection.channel() as reader:
            bodies = list(iter(lambda: reader.basic_get("elements")[2], None))
        pairs = [body.decode().split() for body in bodies]
        return "[" + " ".join(value for found, value in pairs if found == key) + "]"

    def add(key, value):
        channel.basic_publish("", "elements", f"{key} {value}", pika.BasicProperties(delivery_mode=2))

    return read, add


line_protocol.serve(connect)
