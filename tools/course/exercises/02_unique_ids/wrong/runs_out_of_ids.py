# many ids: the node stops responding when its 200 ids are used up
import os

from node import Node

node = Node()
count = 0


@node.on("generate")
def generate(message):
    global count
    count += 1
    if count > 200:
        return
    node.reply(message, type="generate_ok", id=os.urandom(12).hex())


node.run()
