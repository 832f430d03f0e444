#!/usr/bin/env python3
from node import Node

node = Node()


@node.on("generate")
def generate(message):
    # TODO(1): return an id that this node has not returned before
    # TODO(2): make it differ from the ids of all other nodes
    # TODO(3): make it differ from the ids this node returned before a restart
    node.reply(message, type="generate_ok", id=1)


node.run()
