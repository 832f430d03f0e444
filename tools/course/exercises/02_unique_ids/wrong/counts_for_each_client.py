# one node: counts per client, so two clients get the same ids
from node import Node

node = Node()
counts = {}  # by client


@node.on("generate")
def generate(message):
    client = message["src"]
    counts[client] = counts.get(client, 0) + 1
    node.reply(message, type="generate_ok", id=f"{node.id}-{counts[client]}")


node.run()
