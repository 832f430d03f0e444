#!/usr/bin/env python3
from node import Node

node = Node()


@node.on("echo")
def echo(message):
    # TODO(1): include message["body"]["echo"] in the reply
    node.reply(message, type="echo_ok")


node.run()
