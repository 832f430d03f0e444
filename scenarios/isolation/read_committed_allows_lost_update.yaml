# Read committed allows a lost update when two transactions read and then replace one value.
sim: 1
scenario: read_committed_allows_lost_update
about: >-
  This separates read committed from cursor stability. The read lock is released immediately after
  the read, so another transaction may replace the value.
nodes: {count: 1, run: isolation, settings: {isolation: read_committed}}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - cursor-stability
expect: {violation: cursor-stability}
seeds: 1..20
