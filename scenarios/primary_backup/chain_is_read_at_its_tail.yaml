# The tail of a chain has only fully replicated writes, so it can serve reads alone.
sim: 1
scenario: chain_is_read_at_its_tail
about: >-
  As the chain replication paper assumes, servers are fail-stop, and no live server is declared
  dead. See Raptis, Distributed Systems for Practitioners, section on single-master replication.
nodes: {count: 4, run: primary_backup, settings: {shape: chain, reads: tail}}
clients: {count: 4, timeout: 2s}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 10s, recover: 3s}
faults:
  - {every: 500ms..2s, random: [crash], for: 500ms..2s, max_down: minority}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..20
