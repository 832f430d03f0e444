sim: 1
nodes: {count: 2, run: raft}
faults:
  - {at: 5s, crash: minority, for: 2s}
