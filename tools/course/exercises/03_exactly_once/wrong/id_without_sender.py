# forwarded: identifies requests by number alone, but n1 and n2 use the same numbers
from node import Node

node = Node()
total = 0  # used only on the keeper
seen = set()
requests = 0


def keeper():
    return node.ids[-1]  # has no clients


@node.on("add")
def add(message):
    global requests
    requests += 1
    number = requests
    is_counted = False

    def answer(_):
        nonlocal is_counted
        if not is_counted:
            node.reply(message, type="add_ok")
        is_counted = True

    def send_request():
        if not is_counted:
            delta = message["body"]["delta"]
            node.call(keeper(), answer, type="count", delta=delta, number=number)
            node.after(0.1, send_request)

    send_request()


@node.on("count")
def count(message):
    global total
    body = message["body"]
    if body["number"] not in seen:
        seen.add(body["number"])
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
