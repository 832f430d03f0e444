sim: 1
nodes: {count: 3, run: raft}
luck: none
