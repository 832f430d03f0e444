# If all backups must acknowledge, one isolated backup blocks all writes.
sim: 1
scenario: isolated_backup_blocks_writes
about: >-
  The leader would normally have the backup removed after a timeout, but here that timeout is an
  hour. Writes are then only as available as the least available server. See Raptis, Distributed
  Systems for Practitioners, section on single-master replication.
nodes: {count: 3, run: primary_backup, settings: {failure_timeout: 1h}}
clients: {count: 2, timeout: 1s}
time: {run: 20s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1}
  - {isolate: n3, id: away}
  - {perform: write x = 2, client: c1, result: info}
  - {end: away}
  - {perform: write x = 3, client: c1}
check:
  - invariants
expect: pass
seeds: 1..10
