# restarts: the third incarnation reuses the name of the first
from pathlib import Path

from node import Node

node = Node()
life = "even"
count = 0


def begin():
    global life
    file = Path(f"{node.id}.life")
    if file.exists() and file.read_text() == "even":
        life = "odd"
    file.write_text(life)


@node.on("generate")
def generate(message):
    global count
    count += 1
    node.reply(message, type="generate_ok", id=f"{node.id}-{life}-{count}")


node.on_start(begin)
node.run()
