sim: 1
nodes: {count: 5, run: raft}
faults:
  - {every: 5s, random: crash}
  - {every: 5s, random: []}
  - {every: 5s, random: [crash, crash]}
  - {every: 5s, random: [crash], for: 0s}
  - {at: 5s, random: [crash]}
