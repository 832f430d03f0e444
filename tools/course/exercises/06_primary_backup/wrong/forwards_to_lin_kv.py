# one primary: forwards every request to the service lin-kv, which this exercise does not offer
from node import Node

node = Node()


@node.on("read")
@node.on("write")
@node.on("cas")
def serve(message):
    request = {key: value for key, value in message["body"].items() if key != "msg_id"}
    node.call("lin-kv", lambda reply: node.reply(message, **reply["body"]), **request)


node.run()
