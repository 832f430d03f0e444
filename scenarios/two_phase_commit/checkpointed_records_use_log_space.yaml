# The records of unfinished transactions still count toward the log's capacity after a checkpoint.
sim: 1
scenario: checkpointed_records_use_log_space
about: >-
  The coordinator's log holds three records. An unacknowledged commit takes two: the decision, which
  the checkpoint retains, and a reservation for the end record. A second transaction needs two more,
  so it fits only after the first has ended.
nodes:
  count: 3
  run: two_phase_commit
  settings: {roles: separate, checkpoint_interval: 100ms, log_max: 3}
clients: {count: 1, timeout: 1s, retries: false}
workload: {kind: rw-register}
time: {run: 3s, recover: 3s}
steps:
  - {wait: 50ms}
  - {hold: Acknowledged, id: unfinished}
  - {perform: [write x = 1]}
  - {wait: 300ms}
  - {perform: [write y = 2], result: fail}
  - {end: unfinished}
  - {wait: 500ms}
  - {perform: [write y = 3]}
  - {perform: [read x, read y], result: [1, 3]}
check:
  - strict-serializable
  - invariants
  - invariant: checkpoint-taken
expect: pass
seeds: 1..10
