# With a zero timeout, a client would retry forever without time advancing.
sim: 1
nodes: {count: 3, run: raft, settings: {heartbeat: 0s}}
