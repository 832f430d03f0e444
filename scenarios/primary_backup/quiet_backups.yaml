# Without faults, all servers agree, because the leader updates every backup before it responds.
sim: 1
scenario: quiet_backups
about: >-
  Three servers use synchronous replication. See Raptis, Distributed Systems for Practitioners,
  section on single-master replication.
nodes: {count: 3, run: primary_backup}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 2}
time: {run: 10s, recover: 2s}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..5
