# lost requests: acknowledges the addition before the keeper has counted it
from node import Node

node = Node()
total = 0  # used only on the keeper
last = {}  # per client: the number of the last counted addition


def keeper():
    return node.ids[-1]  # has no clients


@node.on("add")
def add(message):
    body = message["body"]
    node.send(keeper(), type="count", delta=body["delta"],
              client=message["src"], number=body["msg_id"])
    node.reply(message, type="add_ok")


@node.on("count")
def count(message):
    global total
    body = message["body"]
    if body["number"] > last.get(body["client"], 0):
        last[body["client"]] = body["number"]
        total += body["delta"]
    node.reply(message, type="count_ok")


@node.on("read")
def read(message):
    def pass_back(answer):
        node.reply(message, type="read_ok", value=answer["body"]["total"])

    node.call(keeper(), pass_back, type="total")


@node.on("total")
def send_total(message):
    node.reply(message, type="total_ok", total=total)


node.run()
