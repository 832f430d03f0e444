# many ids: the 1001st id of n1 equals the first id of n2
from node import Node

node = Node()
count = 0


@node.on("generate")
def generate(message):
    global count
    count += 1
    node.reply(message, type="generate_ok", id=1000 * int(node.id[1:]) + count)


node.run()
