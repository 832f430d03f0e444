#!/usr/bin/env python3
import json
import os

from node import Node

FILE = "state.json"  # in this node's own directory, which survives a crash
VOTE_TIMEOUT = 0.2  # seconds until a missing vote counts as no

node = Node()
# These four variables are persistent.
lists = {}  # by key
prepared = {}  # the operations of each prepared transaction, by transaction name
committed = []  # transactions this node decided to commit
starts = 0  # how often this program has started

last_number = 0  # the last transaction number since this start
undecided = set()  # names of the transactions for which this node is collecting votes


def save():
    """Must be called after each change, before any message reveals the change."""
    # Send a list of pairs: the keys are numbers, and a JSON object would turn them into strings.
    with open(FILE, "w") as file:
        json.dump([list(lists.items()), prepared, committed, starts], file)


def load():
    global lists, prepared, committed, starts
    if os.path.exists(FILE):
        with open(FILE) as file:
            pairs, prepared, committed, starts = json.load(file)
        lists = dict(pairs)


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
    """Sends prepare to every shard in the transaction, which commits if all of them vote yes."""
    global last_number
    last_number += 1
    name = f"{node.id}-{starts}-{last_number}"
    parts = message["body"]["txn"]
    shards = {shard_of(part[1]) for part in parts}
    votes = {}  # each shard's tentative results
    undecided.add(name)

    def count(answer):
        if name not in undecided:
            return
        if answer["body"]["type"] != "yes":
            return decide("abort")
        votes[answer["src"]] = iter(answer["body"]["parts"])
        if len(votes) == len(shards):
            decide("commit")

    def decide(outcome):
        if name not in undecided:
            return
        undecided.remove(name)
        if outcome == "commit":
            committed.append(name)
            save()
            done = [next(votes[shard_of(part[1])]) for part in parts]
            node.reply(message, type="txn_ok", txn=done)
        else:
            node.error(message, 30, "conflict, or a shard is unreachable")
        for shard in shards:
            node.send(shard, type=outcome, name=name)

    for shard in shards:
        its_parts = [part for part in parts if shard_of(part[1]) == shard]
        node.call(shard, count, type="prepare", name=name, parts=its_parts)
    node.after(VOTE_TIMEOUT, lambda: decide("abort"))


@node.on("prepare")
def prepare(message):
    name, parts = message["body"]["name"], message["body"]["parts"]
    locked = {part[1] for others in prepared.values() for part in others}
    if any(part[1] in locked for part in parts):
        return node.reply(message, type="no")
    prepared[name] = parts
    save()
    node.reply(message, type="yes", parts=apply_operations(parts, dict(lists)))


@node.on("commit")
def commit(message):
    parts = prepared.pop(message["body"]["name"], [])  # empty if already handled
    apply_operations(parts, lists)
    save()


@node.on("abort")
def abort(message):
    prepared.pop(message["body"]["name"], None)
    save()


def retry():
    """Asks for the outcome of each prepared transaction. Only its coordinator knows the outcome."""
    for name in prepared:
        node.send(name.split("-")[0], type="inquire", name=name)
    node.after(0.1, retry)


@node.on("inquire")
def inquire(message):
    name = message["body"]["name"]
    if name not in undecided:  # a transaction that was undecided at a crash is aborted
        outcome = "commit" if name in committed else "abort"
        node.send(message["src"], type=outcome, name=name)


@node.on_start
def start():
    global starts
    load()
    starts += 1
    save()
    retry()


node.watch(lambda: {"prepared": list(prepared), "undecided": undecided})  # shown in diagrams
node.run()
