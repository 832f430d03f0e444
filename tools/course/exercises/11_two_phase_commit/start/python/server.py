#!/usr/bin/env python3
from node import Node

node = Node()
lists = {}  # by key


def shard_of(key):
    return node.ids[key % len(node.ids)]


def apply_operations(parts, lists):
    """Applies `parts` to `lists`, and returns them with the results of the reads filled in."""
    done = []
    for function, key, value in parts:
        if function == "append":
            lists[key] = lists.get(key, []) + [value]
        done.append([function, key, lists.get(key) if function == "r" else value])
    return done


@node.on("txn")
def begin(message):
    parts = message["body"]["txn"]
    shards = {shard_of(part[1]) for part in parts}
    votes = {}  # each shard's results

    def count(answer):
        # TODO(1): if all vote yes, send commit. Otherwise send abort, and reply to the client:
        # node.error(message, 30, "conflict, or a shard is unreachable")
        votes[answer["src"]] = iter(answer["body"]["parts"])
        if len(votes) == len(shards):
            done = [next(votes[shard_of(part[1])]) for part in parts]
            node.reply(message, type="txn_ok", txn=done)

    for shard in shards:
        its_parts = [part for part in parts if shard_of(part[1]) == shard]
        node.call(shard, count, type="prepare", parts=its_parts)
    # TODO(1): treat a vote that is missing after 0.2 seconds as no
    # TODO(3): a yes that arrives later must not change the decision


@node.on("prepare")
def prepare(message):
    # TODO(1): only prepare the operations and return the reads. Apply them at commit
    # TODO(2): vote no if another prepared transaction uses any of the same lists
    # TODO(4): a prepared node must learn the outcome, even if that message is lost
    # TODO(5): yes votes and the coordinator's decisions must survive a crash
    node.reply(message, type="yes", parts=apply_operations(message["body"]["parts"], lists))


@node.on("commit")
def commit(message):
    pass  # TODO(1)


@node.on("abort")
def abort(message):
    pass  # TODO(1)


node.watch(lambda: {"lists": lists})  # shown in diagrams
node.run()
