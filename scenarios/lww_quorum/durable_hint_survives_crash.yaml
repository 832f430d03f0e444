# A coordinator that restarts still hands off the writes that a replica missed.
sim: 1
scenario: durable_hint_survives_crash
about: >-
  Read repair and anti-entropy are disabled, so only the hint can bring the write to n3.
nodes:
  count: 3
  run: lww_quorum
  settings: {durable_hints: on, anti_entropy: 0s, read_repair: none, r: 1}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 5s}
steps:
  - {isolate: n3, id: away}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 500ms}
  - {crash: n1, disk: lose-unsynced, for: 10ms}
  - {end: away}
  - {wait: 1s}
  - {isolate: n3}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - invariants
  - invariant: hint-survived-restart
expect: pass
seeds: 1..5
