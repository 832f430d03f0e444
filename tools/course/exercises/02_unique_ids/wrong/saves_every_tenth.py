# restart: ids generated since the last save are generated again
from pathlib import Path

from node import Node

node = Node()
count = 0


def file():
    return Path(f"{node.id}.count")


def load():
    global count
    if file().exists():
        count = int(file().read_text())


@node.on("generate")
def generate(message):
    global count
    count += 1
    if count % 10 == 0:
        file().write_text(str(count))
    node.reply(message, type="generate_ok", id=f"{node.id}-{count}")


node.on_start(load)
node.run()
