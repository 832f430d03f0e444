# restarts: the third incarnation reuses the name of the first
from pathlib import Path

from node import Node

node = Node()
incarnation = "even"
count = 0


def begin():
    global incarnation
    file = Path(f"{node.id}.incarnation")
    if file.exists() and file.read_text() == "even":
        incarnation = "odd"
    file.write_text(incarnation)


@node.on("generate")
def generate(message):
    global count
    count += 1
    node.reply(message, type="generate_ok", id=f"{node.id}-{incarnation}-{count}")


node.on_start(begin)
node.run()
