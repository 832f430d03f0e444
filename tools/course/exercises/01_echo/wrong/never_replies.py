# answers: never replies to a request
from node import Node

node = Node()


@node.on("echo")
def echo(message):
    pass


node.run()
