# Five nodes on a slow network, with a series of different partitions and with process pauses.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none, properties: raft_election}}
clients: {count: 5, timeout: 300ms}
network: {latency: 1ms..40ms}
workload: {kind: unique-ids, rate: 20/s}
time: {run: 8s, recover: 0s}
faults:
  - {every: 500ms..1s, random: [partition, isolate, one_way, slow, pause], for: 200ms..1s}
check:
  - unique-ids
  - invariant: leader-elected
  - available: {at_least: 30%}
seeds: 1..3
