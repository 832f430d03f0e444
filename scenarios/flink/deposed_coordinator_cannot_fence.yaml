# A deposed transaction coordinator does not make a recovering sink give up its commit.
sim: 1
scenario: deposed_coordinator_cannot_fence
about: >-
  broker1 has not learned that it was replaced, and does not know the pre-committed transaction. If
  it replied that the producer is fenced, the sink would abort the output of a completed checkpoint.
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
time: {run: 16s, recover: 1s..10s}
steps:
  - {wait: 1500ms}
  - {drop: Metadata, to: broker1, nth: all}
  - {isolate: broker1, id: deposed}
  - {crash: n3, for: 10ms}
  - {wait: 5s}
  - {until: {failpoint: checkpoint_stored}}
  - {perform: add x 10}
  - {perform: add x 20}
  - {perform: add x 110}
  - {perform: add x 111}
  - {drop: NotifyComplete, nth: all}
  - {until: {failpoint: pre_committed}}
  - {until: {failpoint: checkpoint_stored}}
  - {crash: n3}
  - {end: deposed}
  - {until: {delivered: EndTransaction, to: broker1}}
  - {wait: 4s}
  - {perform: read x, result: any}
check:
  - invariants
expect: pass
seeds: 1..3
