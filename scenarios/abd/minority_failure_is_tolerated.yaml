# ABD stays available when two of five replicas fail permanently.
sim: 1
scenario: minority_failure_is_tolerated
about: >-
  n1 crashes and stays down, and n2 is isolated. Each read or write contacts all replicas and waits
  for three responses.
nodes: {count: 5, run: abd}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 10s, recover: 1s}
faults:
  - {at: 1s, crash: n1}
  - {at: 1s, partition: [[n2], [c1, c2, c3, n1, n3, n4, n5]]}
check:
  - linearizable
  - invariants
  - available: {at_least: 99%}
expect: pass
seeds: 1..5
