# The failure that wednesday.txt shows.
sim: 1
nodes: {count: 5, run: abd, variant: read_without_write_back}
clients: {count: 5, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 80%, write: 20%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {at: 500ms, reorder: 30%, by: 0s..300ms, links: all, for: 4s}
seeds: 3..3
