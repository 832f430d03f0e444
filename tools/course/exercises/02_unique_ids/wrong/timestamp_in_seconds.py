# one node: uses the time in seconds, but many requests arrive within one second
import time

from node import Node

node = Node()


@node.on("generate")
def generate(message):
    node.reply(message, type="generate_ok", id=f"{node.id}-{int(time.time())}")


node.run()
