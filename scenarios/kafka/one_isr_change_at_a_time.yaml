# A leader retries an unanswered change of the in-sync set without starting a second change.
sim: 1
scenario: one_isr_change_at_a_time
about: >-
  The event limit is set to the expected number of events, so extra work fails the run.
nodes: {count: 3, run: kafka, settings: {partitions: 1}}
clients: {count: 1, timeout: 1s}
time: {run: 15s, recover: 0s}
limits: {events: 6500}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {drop: Fetch, from: n3, nth: all}
  - {drop: AlterPartition, from: n1, nth: all}
  - {perform: send x 2, client: c1, through: n1, result: info}
check:
  - invariants
expect: pass
seeds: 1..10
