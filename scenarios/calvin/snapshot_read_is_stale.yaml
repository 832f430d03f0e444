# Reads that bypass the log can miss a transaction that was already acknowledged to another client.
sim: 1
scenario: snapshot_read_is_stale
about: >-
  With `reads: snapshot`, a read-only transaction gets no log position. This separates strong
  session serializability from strict serializability. See Raptis, Distributed Systems for
  Practitioners, figure 16 and the section on FaunaDB.
nodes: {count: 3, run: calvin, settings: {reads: snapshot}}
clients: {count: 4, timeout: 2s}
faults:
  - {every: 300ms..800ms, random: [one_way, isolate], for: 200ms..500ms}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..20
