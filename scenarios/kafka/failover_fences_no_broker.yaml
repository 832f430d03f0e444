# A controller failover alone changes no partition: every broker starts with a full session.
sim: 1
scenario: failover_fences_no_broker
about: >-
  The next controller has never heard from the brokers. The run is expected to be inconclusive,
  because the in-sync set never shrinks.
nodes: {count: 3, run: kafka, settings: {partitions: 1, consensus: [raft, paxos]}}
clients: {count: 2, timeout: 1s}
workload: {kind: log, rate: 10/s, keys: 1}
time: {run: 4s, recover: 0s}
faults:
  - {at: 2s, crash: controller.leader}
check:
  - invariant: in-sync-shrank
expect: inconclusive
seeds: 1..10
