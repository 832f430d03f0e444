# agreement: n3 has aborted transaction n3/18, and its coordinator decided to commit
# Kept 2026-12-23 with sim 0.1.0, of disk_full_at_commit@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_agreement_3.yaml
sim: 1
scenario: two_phase_commit_agreement_3
nodes:
  ids: [n1, n2, n3]
  run: two_phase_commit
  variant: disk_full_at_commit
  settings:
    log_max: 61
clients: {count: 2, timeout: 2s, retries: true}
time: {run: 3s, recover: 0s}
steps:
  - {at: 1s, begin: [append x 1, read z], client: c2}
  - {at: 1s, begin: [append z 2, append z 3], client: c1}
  - {at: 1s, begin: [append y 4], client: c2}
  - {at: 1s, begin: [append z 5, append z 6, append z 7], client: c2}
  - {at: 1s, begin: [append z 8, append y 9, append z 10, append z 11], client: c2}
  - {at: 1s, begin: [append x 12, append x 13, read x], client: c2}
  - {at: 1s, begin: [append x 14, read y, read z], client: c2}
  - {at: 1s, begin: [append z 15], client: c2}
  - {at: 1s, begin: [append y 16], client: c2}
  - {at: 1s, begin: [append z 17, append y 18, append z 19, append y 20], client: c1}
  - {at: 1s, begin: [append z 21, append x 22], client: c1}
  - {at: 1s, begin: [append z 23, append x 24, append y 25, read x], client: c2}
  - {at: 1s, begin: [append y 26, read y, read x, append y 27], client: c2}
  - {at: 1s, begin: [append z 28], client: c2}
  - {at: 1s, begin: [append z 29, append y 30, append y 31], client: c2}
  - {at: 1s, begin: [read y, append z 32, append x 33], client: c2}
  - {at: 1s, begin: [append x 34], client: c2}
  - {at: 1s, begin: [read x, append z 35, read y], client: c2}
  - {at: 1s, begin: [append x 36, read y, append z 37, append y 38], client: c2}
  - {at: 2s, begin: [append y 39, append z 40, append z 41], client: c2}
  - {at: 2s, begin: [read z, append y 42, append z 43], client: c1}
check:
  - invariant: agreement
guards:
  breaks: agreement
  runs: 60
randomness: none
