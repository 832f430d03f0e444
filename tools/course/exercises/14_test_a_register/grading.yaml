# The protocol and the checks that are combined with the student's scenario.
sim: 1
nodes: {count: 3, run: abd}
workload: {kind: register}
check:
  - linearizable
  - invariants
seeds: 1..10
limits: {events: 1000000}
