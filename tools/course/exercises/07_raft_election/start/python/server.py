#!/usr/bin/env python3
import os
import random

from node import Node

node = Node()
term = 0
vote = None  # the candidate voted for in this term
role = "follower"  # or "candidate", or "leader"
given = 0  # ids generated in this term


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


def start_election():
    """Starts an election in a new term."""
    global term, role
    term, role = term + 1, "candidate"
    for other in others():
        node.call(other, count_vote, type="RequestVote", term=term)


@node.on("RequestVote")
def request_vote(message):
    # TODO(1): grant the vote
    # TODO(3): grant at most one vote per term
    node.reply(message, type="voted", granted=False)


def count_vote(answer):
    # TODO(1): become leader on receiving votes from a majority
    # TODO(3): if no candidate wins, repeat the election
    # TODO(4): check that this reply belongs to the current term
    pass


@node.on("AppendEntries")
def append_entries(message):
    # TODO(2): the leader sends this every 0.05 seconds; the receiver does not start an election
    # TODO(4): unless the sender is a stale leader, which must learn of the new term
    node.reply(message, type="appended")


@node.on_start
def start():
    random.seed(node.id + os.environ.get("SIM_SEED", ""))  # makes runs reproducible
    node.after(election_timeout(), start_election)


@node.watch
def state():
    """Lets the simulator draw this node's state and check Raft's properties on it."""
    return dict(role=role, term=term, vote=vote)


node.run()
