# A leader that restarts and continues in its old view assigns one position to two updates.
sim: 1
scenario: restart_in_old_view
about: >-
  The broken variant omits the rule that a restarted server takes no part in its previous view. n1
  restarts before its failure is detected, and has lost an update that n2 has.
nodes: {count: 3, run: primary_backup, variant: restart_in_old_view}
clients: {count: 4, timeout: 2s}
workload: {kind: register, rate: 50/s, keys: 1, mix: {read: 20%, write: 80%, cas: 0%}}
time: {run: 10s, recover: 3s}
faults:
  - {every: 200ms..500ms, random: [crash], for: 10ms..50ms, max_down: minority}
check:
  - linearizable
  - invariants
expect: {violation: backups-match-primary}
seeds: 1..50
