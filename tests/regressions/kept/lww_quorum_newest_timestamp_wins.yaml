# newest-timestamp-wins: n3 discarded write 1 of process 2 (2) for write 1 of process 1 (1), which has an
# older timestamp
# Kept 2026-12-23 with sim 0.1.0, of repair_overwrites@1.
# Run it: sim run tests/regressions/kept/lww_quorum_newest_timestamp_wins.yaml
sim: 1
scenario: lww_quorum_newest_timestamp_wins
nodes:
  ids: [n1, n2, n3]
  run: lww_quorum
  variant: repair_overwrites
time: {run: 2s, recover: 0s}
faults:
  - {id: m1, at: 1s, hold: Keep, from: n2, to: n3, nth: 1}
  - {id: m2, at: 1s, hold: Fetched, from: n2, to: n3, nth: 1}
steps:
  - {at: 1200ms, begin: write x = 1, client: c1}
  - {at: 1300ms, begin: read x, client: c2}
  - {at: 1300ms, begin: write x = 2, client: c2}
check:
  - invariant: newest-timestamp-wins
guards:
  breaks: newest-timestamp-wins
  reached:
    - {fault: m2}
    - {fault: m1}
  runs: 46
randomness: none
