# Without faults, each record is processed once and no consumer is expelled.
sim: 1
scenario: quiet_group
about: >-
  Four consumers share three partitions, so one consumer is idle. See Raptis, Distributed Systems
  for Practitioners, section on Kafka.
nodes: {count: 4, run: consumer_group, settings: {commit: after}}
clients: {count: 4, timeout: 1s}
workload: {kind: set, rate: 10/s, mix: {read: 10%, add: 90%}}
time: {run: 10s, recover: 8s}
check:
  - set
  - invariants
expect: pass
seeds: 1..10
