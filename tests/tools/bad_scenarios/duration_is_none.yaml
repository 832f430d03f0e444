sim: 1
nodes: {count: 5, run: raft}
time: {run: soon, recover: 5 s}
faults:
  - {at: 5sec, crash: n1, for: 2seconds}
  - {at: -5s, crash: n1}
