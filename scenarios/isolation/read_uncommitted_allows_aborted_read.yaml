# A transaction that reads without locks sees values that are never committed.
sim: 1
scenario: read_uncommitted_allows_aborted_read
about: >-
  This separates read uncommitted from read committed. A transaction writes a list twice, and
  another transaction sees the intermediate state.
nodes: {count: 1, run: isolation, settings: {isolation: read_uncommitted}}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - read-committed
expect: {violation: read-committed}
seeds: 1..20
