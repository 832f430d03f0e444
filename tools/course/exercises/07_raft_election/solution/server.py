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
last_timer = 0


@node.on("generate")
def generate(message):
    global given
    if role != "leader":
        return node.error(message, 11, "try another node")
    given += 1
    node.reply(message, type="generate_ok", id=term * 1_000_000 + given)


def others():
    return [other for other in node.ids if other != node.id]


def election_timeout():
    """Returns a random election timeout, in seconds."""
    return random.uniform(0.15, 0.3)


def reset_election_timer():
    """Resets the election timer. When it expires, this node starts an election."""
    global last_timer
    last_timer += 1
    number = last_timer
    node.after(election_timeout(), lambda: number == last_timer and start_election())


def start_election():
    """Starts an election in a new term."""
    global term, vote, role, voters
    if role == "leader":
        return
    term, vote, role, voters = term + 1, node.id, "candidate", {node.id}
    reset_election_timer()  # the election may end without a winner
    for other in others():
        node.call(other, count_vote, type="RequestVote", term=term)


@node.on("RequestVote")
def request_vote(message):
    global vote
    body = message["body"]
    observe_term(body["term"])
    granted = body["term"] == term and vote in (None, message["src"])
    if granted:
        vote = message["src"]
        reset_election_timer()
    node.reply(message, type="voted", term=term, granted=granted)


def count_vote(answer):
    global role, given
    body = answer["body"]
    observe_term(body["term"])
    if role != "candidate" or body["term"] != term or not body["granted"]:
        return
    voters.add(answer["src"])
    if len(voters) > len(node.ids) // 2:
        role, given = "leader", 0
        heartbeat(term)


def observe_term(other_term):
    """Becomes a follower in `other_term` if that term is later than the current term."""
    global term, vote, role
    if other_term > term:
        if role == "leader":
            reset_election_timer()
        term, vote, role = other_term, None, "follower"


def heartbeat(of_term):
    if role != "leader" or term != of_term:
        return
    for other in others():
        node.call(other, on_reply, type="AppendEntries", term=term)
    node.after(0.05, lambda: heartbeat(of_term))


@node.on("AppendEntries")
def append_entries(message):
    global role
    body = message["body"]
    observe_term(body["term"])
    if body["term"] == term:
        role = "follower"
        reset_election_timer()
    node.reply(message, type="appended", term=term)


def on_reply(answer):
    observe_term(answer["body"]["term"])


@node.on_start
def start():
    random.seed(node.id + os.environ.get("SIM_SEED", ""))  # makes runs reproducible
    reset_election_timer()


@node.watch
def state():
    """Lets the simulator draw this node's state and check Raft's properties on it."""
    return dict(role=role, term=term, vote=vote)


node.run()
