sim: 1
nodes: {count: 5, run: raft}
faults:
  - {at: 13s}
  - {at: 13s, for: 5s}
  - crash
  - {}
