# A leader whose request is not answered repeats it, and begins no second one beside it.
sim: 1
scenario: one_change_at_a_time
about: >-
  The run ends after as many events as it should have.
nodes: {count: 3, run: partitioned_log, settings: {partitions: 1}}
clients: {count: 1, timeout: 1s}
time: {run: 15s, recover: 0s}
limits: {events: 5000}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {drop: Fetch, from: n3, nth: all}
  - {drop: AlterPartition, from: n1, nth: all}
  - {perform: send x 2, client: c1, through: n1, result: info}
check:
  - invariants
expect: pass
seeds: 1..10
