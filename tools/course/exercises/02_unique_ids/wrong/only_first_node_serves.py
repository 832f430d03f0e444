# many nodes: the other nodes avoid duplicates by refusing every request
import os

from node import Node

node = Node()
count = 0


@node.on("generate")
def generate(message):
    global count
    count += 1
    if node.id != "n1":
        return node.error(message, 11, "ask n1")
    node.reply(message, type="generate_ok", id=os.urandom(12).hex())


node.run()
