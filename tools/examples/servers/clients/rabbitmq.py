#!/usr/bin/env python3
"""rabbitmq.py PORT: a quorum queue client for the RabbitMQ node on PORT, using pika.

An enqueue succeeds when the broker confirms it. Dequeued messages are acknowledged immediately.
"""
import sys

import pika

port = int(sys.argv[1])
link = pika.BlockingConnection(pika.ConnectionParameters(
    "127.0.0.1", port, heartbeat=0, connection_attempts=60, retry_delay=1))
channel = link.channel()
channel.confirm_delivery()
known = set()
for line in sys.stdin:  # any error ends the program, which leaves the outcome unknown
    operation, queue, *value = line.split()
    if queue not in known:
        channel.queue_declare(queue, durable=True, arguments={"x-queue-type": "quorum"})
        known.add(queue)
    if operation == "enqueue":
        channel.basic_publish("", queue, value[0].encode(), mandatory=True,
                              properties=pika.BasicProperties(delivery_mode=2))
        print(f"ok @{port}", flush=True)
    else:
        delivery, _, body = channel.basic_get(queue)
        if delivery:
            channel.basic_ack(delivery.delivery_tag)
        print("ok", body.decode() if delivery else "nil", f"@{port}", flush=True)
