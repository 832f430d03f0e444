sim: 1
nodes: {count: 5, run: raft}
seeds: 200..1
faults:
  - {every: 15s..5s, random: [crash], for: 1s..5}
  - {every: 0s..5s, random: [crash]}
  - {at: 1s, slow: 5ms..1ms}
