# If dead members are never pinged, a node is never contacted again after a temporary partition.
sim: 1
scenario: never_probe_dead
about: >-
  The broken variant omits the rule that members that are considered dead are still pinged in turn.
  After the partition, n3 considers all other nodes dead, and they consider n3 dead.
nodes: {count: 3, run: gossip, variant: never_probe_dead}
clients: {count: 1, timeout: 1s}
workload: {kind: counter, rate: 1/s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {isolate: n3, id: away}
  - {wait: 3s}
  - {end: away}
check:
  - invariant: detector-accuracy
expect: {violation: detector-accuracy}
seeds: 1..10
