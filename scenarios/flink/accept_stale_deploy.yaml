# A restarted worker that accepts an old deployment aborts its own pre-committed transaction.
sim: 1
scenario: accept_stale_deploy
about: >-
  The first Deploy to n3 is delayed until n3 has crashed and restarted. The second instance of the
  sink takes over the transactional ids of the first, whose checkpoint is complete.
nodes:
  count: 3
  run: flink
  variant: accept_stale_deploy
  settings:
    parallelism: 1
    checkpoint_interval: 500ms
    window: 100ms
    timestamps: value
    out_of_orderness: 0s
    idle_timeout: 0s
clients: {count: 1, timeout: 2s}
time: {run: 6s, recover: 500ms}
steps:
  - {hold: Deploy, to: n3, nth: 1, id: late}
  - {wait: 1500ms}
  - {until: {failpoint: checkpoint_stored}}
  - {perform: add x 10}
  - {perform: add x 20}
  - {perform: add x 110}
  - {perform: add x 111}
  - {drop: NotifyComplete, nth: all}
  - {until: {failpoint: pre_committed}}
  - {until: {failpoint: checkpoint_stored}}
  - {crash: n3, for: 10ms}
  - {wait: 50ms}
  - {end: late}
  - {wait: 2s}
  - {perform: read x, result: any}
check:
  - invariants
expect: {violation: at-least-once}
seeds: 1..3
