sim: 1
nodes: {count: 5, run: raft}
time: {run: 60s}
faults:
  - {at: 75s, crash: n1, for: 2s}
  - {every: 90s, random: [crash]}
