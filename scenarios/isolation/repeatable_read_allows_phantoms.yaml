# Row locks do not prevent phantoms, because they do not cover new rows.
sim: 1
scenario: repeatable_read_allows_phantoms
about: >-
  This separates repeatable read from serializability. A list is read as a range of rows, and each
  append inserts a row.
nodes: {count: 1, run: isolation, settings: {isolation: repeatable_read}}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - serializable
expect: {violation: serializable}
seeds: 1..20
