sim: 1
nodes: {count: 5, run: raft}
faults:
  - {at: 5s, partition: [[n1, n2], [n4]], for: 2s}
