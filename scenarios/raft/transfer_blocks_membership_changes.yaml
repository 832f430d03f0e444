# A leader starts no membership change during a leadership transfer.
sim: 1
scenario: transfer_blocks_membership_changes
about: >-
  A delayed request to remove n3 reaches n1 after it has sent TimeoutNow to n2. If n1 appended the
  change, n2 would fall behind and lose the election (Ongaro's dissertation, section 3.10).
nodes: {count: 3, run: raft}
clients: {count: 1, timeout: 50ms}
network: {latency: 1ms}
disk: {sync: 1ms}
override: {n1/random/election_timeout/1: 100ms}
time: {run: 8s, recover: 0s}
steps:
  - {wait: 500ms}
  - {hold: ChangeMembers, to: n1}
  - {operator: remove, server: n3, result: fail}
  - {hold: TimeoutNow, id: offer}
  - {operator: transfer, to: n2, await: false}
  - {until: {held: TimeoutNow}}
  # From here on, a new entry would reach only n3.
  - {drop: AppendEntries, from: n1, to: n2, nth: all}
  - {deliver: ChangeMembers, to: n1}
  - {wait: 60ms}
  - {end: offer}
  - {wait: 20ms}
  - {perform: write x = 1, through: n2}
check:
  - invariants
expect: pass
seeds: 1..10
