# A follower that treats a compacted entry as a conflict removes entries that it has acknowledged.
sim: 1
scenario: compacted_entry_conflicts
about: >-
  The broken variant omits the rule that compacted entries match the log of every leader. A message
  to n3 is delayed. When it arrives, n3 has compacted the preceding entry, and holds a newer entry
  that it shares only with n1.
nodes: {count: 3, run: raft, variant: compacted_entry_conflicts, settings: {snapshot_every: 2}}
clients: {count: 1, timeout: 3s}
time: {run: 20s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all}
  - {drop: RequestVote, from: n3, nth: all}
  - {perform: write x = 1, client: c1}
  - {hold: AppendEntries, from: n1, to: n3, nth: 1, id: late}
  - {perform: write x = 2, client: c1}
  - {perform: write x = 3, client: c1}
  - {perform: write x = 4, client: c1}
  - {perform: write x = 5, client: c1}
  - {perform: write x = 6, client: c1}
  - {wait: 200ms}
  - {isolate: n2}
  - {perform: write x = 7, client: c1}
  - {end: late}
  - {wait: 50ms}
check:
  - invariant: committed-is-on-majority
expect: {violation: committed-is-on-majority}
seeds: 1..6
