# all nodes: only the node named n1 replies
from node import Node

node = Node()


@node.on("echo")
def echo(message):
    if node.id == "n1":
        node.reply(message, type="echo_ok", echo=message["body"]["echo"])


node.run()
