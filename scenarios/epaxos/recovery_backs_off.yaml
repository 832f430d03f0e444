# A partition leaves slow replicas with a backlog. Recovering all of it at once would make every
# round time out, so they try fewer instances.
sim: 1
scenario: recovery_backs_off
nodes: {count: 4, run: epaxos}
clients: {count: 20, timeout: 2s}
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%}}
time: {run: 14s, recover: 5s}
faults:
  - {at: 1ms, slow_node: all, by: 300us..400us, for: 14s}
  - {at: 2s, partition: [[n1, n2], [n3, n4]], for: 3s}
check: [invariants, {available: {outage_at_most: 10s}}]
expect: pass
seeds: 1..2
