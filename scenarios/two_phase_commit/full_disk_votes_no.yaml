# A participant with a full disk votes no, but can still complete the transactions it has prepared.
sim: 1
scenario: full_disk_votes_no
about: >-
  Every yes vote reserves log space. When the logs reach their limit of sixty records, writes stop,
  but reads continue and no property is violated.
nodes: {count: 3, run: two_phase_commit, settings: {log_max: 60}}
clients: {count: 4, timeout: 2s}
network: {loss: 1%}
workload: {kind: list-append, rate: 20/s}
time: {run: 8s, recover: 2s}
faults:
  - {every: 300ms..1s, random: [crash], for: 50ms..500ms, max_down: minority}
check:
  - strict-serializable
  - invariants
  - invariant: aborted-by-no-vote
evidence: {operations: optional}  # The writes are meant to stop.
expect: pass
seeds: 1..20
