#!/usr/bin/env python3
import os
import random

from node import Node

node = Node()
term = 0
vote = None  # the candidate voted for in this term
role = "follower"  # or "candidate", or "leader"
voters = set()  # nodes that voted for this node in this term
given = 0  # ids generated in this term
last_alarm = 0


@node.on("generate")
def generate(message):
    global given
    if role != "leader":
        return node.error(message, 11, "ask another node")
    given += 1
    node.reply(message, type="generate_ok", id=term * 1_000_000 + given)


def others():
    return [other for other in node.ids if other != node.id]


def patience():
    """Returns a random election timeout, in seconds."""
    return random.uniform(0.15, 0.3)


def set_alarm():
    """Resets the election timer. When it expires, this node starts an election."""
    global last_alarm
    last_alarm += 1
    number = last_alarm
    node.after(patience(), lambda: number == last_alarm and stand())


def stand():
    """Starts an election in a new term."""
    global term, vote, role, voters
    if role == "leader":
        return
    term, vote, role, voters = term + 1, node.id, "candidate", {node.id}
    set_alarm()  # the election may end without a winner
    for other in others():
        node.ask(other, count_vote, type="RequestVote", term=term)


@node.on("RequestVote")
def request_vote(message):
    global vote
    body = message["body"]
    notice(body["term"])
    granted = body["term"] == term and vote in (None, message["src"])
    if granted:
        vote = message["src"]
        set_alarm()
    node.reply(message, type="voted", term=term, granted=granted)


def count_vote(answer):
    global role, given
    body = answer["body"]
    notice(body["term"])
    if role != "candidate" or body["term"] != term or not body["granted"]:
        return
    voters.add(answer["src"])
    if len(voters) > len(node.ids) // 2:
        role, given = "leader", 0
        beat(term)


def notice(other_term):
    """Becomes a follower in `other_term` if that term is later than the current term."""
    global term, vote, role
    if other_term > term:
        if role == "leader":
            set_alarm()
        term, vote, role = other_term, None, "follower"


def beat(of_term):
    if role != "leader" or term != of_term:
        return
    for other in others():
        node.ask(other, hear, type="AppendEntries", term=term)
    node.after(0.05, lambda: beat(of_term))


@node.on("AppendEntries")
def append_entries(message):
    global role
    body = message["body"]
    notice(body["term"])
    if body["term"] == term:
        role = "follower"
        set_alarm()
    node.reply(message, type="appended", term=term)


def hear(answer):
    notice(answer["body"]["term"])


@node.on_start
def start():
    random.seed(node.id + os.environ.get("SIM_SEED", ""))  # makes runs reproducible
    set_alarm()


node.run()
