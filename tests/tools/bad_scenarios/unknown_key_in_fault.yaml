sim: 1
nodes: {count: 5, run: raft}
faults:
  - {at: 13s, partiton: [[n1, n2], [n3, n4, n5]]}
  - {at: 4s, crash: n5, heal_after: 2s}
  - {at: 5s, loss: 5%, node: n1}
  - {at: 5s, upgrade: n1}
