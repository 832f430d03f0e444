"""mqtt.py HOST: retained messages as registers."""
import sys

import paho.mqtt.client

import line_protocol


def connect():
    client = paho.mqtt.client.Client()
    acknowledged, values = set(), {}
    client.on_publish = client.on_unsubscribe = lambda _, __, number: acknowledged.add(number)
    client.on_message = lambda _, __, message: values.update({message.topic: message.payload.decode()})
    client.connect(sys.argv[1])

    def wait_for(number):
        while number not in acknowledged:
            if error := client.loop():
                raise OSError(paho.mqtt.client.error_string(error))

    # The retained message arrives before the end of the subscription is acknowledged.
    def read(key):
        client.subscribe(key)
        wait_for(client.unsubscribe(key)[1])
        return values.pop(key, None)

    return read, lambda key, value: wait_for(client.publish(key, value, qos=1, retain=True).mid)


line_protocol.serve(connect)
