# dots-are-unique: write 1 of process 3 (4) was given dot 1 of its coordinator, which names another
# write already
# Kept 2026-12-23 with sim 0.1.0, of dot_without_sync@10.
# Run it: sim run tests/regressions/kept/lww_quorum_dots_are_unique.yaml
sim: 1
scenario: lww_quorum_dots_are_unique
nodes:
  ids: [n1, n2, n3]
  run: lww_quorum
  variant: dot_without_sync
  settings:
    order: siblings
disk: {sync: 2ms..20ms}
workload:
  kind: register
  mix: {read: 30%, write: 70%, cas: 0%}
  final_reads: none
  operations: 0
time: {run: 2s, recover: 0s}
faults:
  - {id: 1/1, at: 230ms, crash: n1, disk: random, restart_after: 1s}
steps:
  - {at: 220ms, begin: write y = 1, client: c1}
  - {at: 1s, begin: write y = 2, client: c2}
  - {at: 1s, begin: write y = 3, client: c2}
  - {at: 1500ms, begin: write x = 4, client: c1}
check:
  - invariant: dots-are-unique
guards:
  breaks: dots-are-unique
  reached:
    - {fault: 1/1}
  runs: 402
randomness: none
