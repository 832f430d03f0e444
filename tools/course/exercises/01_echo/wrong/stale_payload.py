# answers: replies with the payload of an earlier request
from node import Node

node = Node()
last = [0]


@node.on("echo")
def echo(message):
    node.reply(message, type="echo_ok", echo=last[0])
    last[0] = message["body"]["echo"]


node.run()
