# many nodes: the 11th id of n1 and the first id of n11 are both n111
from node import Node

node = Node()
count = 0


@node.on("generate")
def generate(message):
    global count
    count += 1
    node.reply(message, type="generate_ok", id=node.id + str(count))


node.run()
