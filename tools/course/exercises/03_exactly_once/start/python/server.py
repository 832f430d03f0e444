#!/usr/bin/env python3
from node import Node

node = Node()
total = 0  # used only on the keeper


def keeper():
    return node.ids[-1]  # has no clients


@node.on("add")
def add(message):
    # TODO(1): forward the addition to the keeper, and reply to the client once it is counted
    # TODO(2): the network may lose messages: retry until the keeper replies
    node.reply(message, type="add_ok")


@node.on("count")
def count(message):
    global total
    # TODO(3): the same addition may arrive more than once, and late
    total += message["body"]["delta"]
    node.reply(message, type="count_ok")


@node.on("read")
def read(message):
    def pass_back(answer):
        node.reply(message, type="read_ok", value=answer["body"]["total"])

    node.call(keeper(), pass_back, type="total")


@node.on("total")
def send_total(message):
    node.reply(message, type="total_ok", total=total)


node.watch(lambda: {"total": total} if node.id == keeper() else {})  # shown in diagrams
node.run()
