# If a write without a quorum is reported as indeterminate, reading it later is not an anomaly.
sim: 1
scenario: figure_61_indeterminate_write_is_valid
about: >-
  This fixes the anomaly of figure_61_failure_becomes_visible. The write is recorded as `info` in
  the history, so a later read may return it, and one does. See Raptis, Distributed Systems for
  Practitioners, figure 61.
nodes:
  count: 3
  run: lww_quorum
  settings: {read_repair: before, anti_entropy: 0s, handoff: 0s, rpc_timeout: 100ms}
clients: {count: 3, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {drop: Keep, from: n1, nth: all, id: unheard}
  - {perform: write x = 2, client: c1, through: n1, result: {info: on 1 of 2 replicas}}
  - {end: unheard}
  - {perform: read x, client: c2, through: n1, result: 2}
  - {isolate: n1}
  - {perform: read x, client: c3, through: n2, result: 2}
check:
  - invariants
  - linearizable
expect: pass
seeds: 1..10
