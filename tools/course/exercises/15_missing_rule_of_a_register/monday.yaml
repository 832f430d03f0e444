# The failure that monday.txt shows.
sim: 1
nodes: {count: 3, run: abd, variant: update_without_sync}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {every: 50ms..300ms, random: [crash], for: 20ms..100ms, max_down: minority}
seeds: 1..1
