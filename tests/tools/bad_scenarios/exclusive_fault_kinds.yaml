sim: 1
nodes: {count: 5, run: raft}
faults:
  - {at: 5s, crash: n1, pause: n2}
  - {at: 5s, at_failpoint: voted, crash: n1}
  - {at: 5s, loss: 5%, links: all, link: n1>n2}
  - {at: 5s, crash: {node: n1, role: leader}}
