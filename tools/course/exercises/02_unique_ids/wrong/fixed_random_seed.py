# restart: a random generator with a fixed seed repeats its output after a restart
import random

from node import Node

node = Node()
rng = random.Random()
node.on_start(lambda: rng.seed(node.id))


@node.on("generate")
def generate(message):
    node.reply(message, type="generate_ok", id=f"{rng.getrandbits(128):x}")


node.run()
