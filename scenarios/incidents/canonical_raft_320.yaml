# After a transient disk write error, two servers apply different commands at the same log index.
sim: 1
scenario: canonical_raft_320
about: >-
  Canonical's Raft library, used by dqlite, 2022: a leader sends an entry to its followers while it
  is still writing the entry to its own disk. The write fails. The leader removes the entry, stays
  leader, and reuses the index and term for the next entry. A follower that has the first entry
  cannot distinguish the two, so it keeps and applies the first. Since the fix, a leader steps down
  when a write fails. Reported as github.com/canonical/raft/issues/320.
nodes: {count: 3, run: raft, variant: write_error_ignored}
clients: {count: 4, timeout: 500ms}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 10s, recover: 2s}
faults:
  - {every: 200ms..1s, random: [write_error, isolate], for: 5ms..200ms}
check:
  - invariant: state-machine-safety
expect: {violation: state-machine-safety}
seeds: 1..1000
