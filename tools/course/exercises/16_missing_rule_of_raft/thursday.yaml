# The failure that thursday.txt shows.
sim: 1
nodes: {count: 5, run: raft, variant: vote_without_log_check}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 2}
time: {run: 20s, recover: 2s}
faults:
  - {every: 500ms..2s, random: [partition, isolate], for: 500ms..2s, max_down: minority}
seeds: 1..1
