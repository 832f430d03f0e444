# A sink that resumes after the job has restarted elsewhere adds nothing to the output.
sim: 1
scenario: paused_sink_is_fenced
about: >-
  n3 is paused with the window [10, 20] in an open transaction. Its successor aborts that
  transaction, and writes the window again.
nodes:
  count: 3
  run: flink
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
  - {wait: 1500ms}
  - {until: {failpoint: checkpoint_stored}}
  - {perform: add x 10}
  - {perform: add x 20}
  - {perform: add x 110}
  - {perform: add x 111}
  - {until: {delivered: Produced, to: n3}}
  - {pause: n3, for: 2s}
  - {wait: 3s}
  - {perform: read x, result: [10, 20]}
check:
  - invariants
expect: pass
seeds: 1..3
