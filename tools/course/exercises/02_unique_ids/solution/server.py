#!/usr/bin/env python3
import os

from node import Node

node = Node()
incarnation = os.urandom(8).hex()  # different after every restart
count = 0


@node.on("generate")
def generate(message):
    global count
    count += 1
    node.reply(message, type="generate_ok", id=f"{node.id}-{incarnation}-{count}")


node.run()
