# A delayed message makes a follower discard entries that it has acknowledged.
sim: 1
scenario: openraft_511
about: >-
  Databend, 2022: table records disappeared after servers of the metadata cluster restarted. An
  AppendEntries message names the entry that precedes its new entries. A follower that had compacted
  that entry into a snapshot treated the gap as a conflict and removed the rest of its log,
  including committed entries. Here a delayed message names such an entry. Reported as
  github.com/databendlabs/openraft/issues/511 and databend/issues/7112.
nodes:
  count: 3
  run: raft
  variant: compacted_entry_conflicts
  settings: {snapshot_every: 5}
clients: {count: 4, timeout: 1s}
network: {duplicate: 2%, reorder: 5%, reorder_by: 0s..300ms}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 10s, recover: 2s}
faults:
  - {every: 1s..3s, random: [crash, isolate], for: 100ms..1s}
check:
  - invariant: committed-is-on-majority
expect: {violation: committed-is-on-majority}
seeds: 1..1000
