# A server campaigns as soon as its log makes it a member, because no other may be able to win.
sim: 1
scenario: new_member_campaigns_immediately
about: >-
  n2 lacks the entry that adds n3, so it needs the vote of n1, which is down.
nodes: {count: 3, run: raft, settings: {members: 2, pre_vote: on}}
clients: {count: 1, timeout: 3s}
override: {n2/random/election_timeout/1: 600ms}
time: {run: 15s, recover: 2s}
steps:
  - {wait: 1s}
  - {drop: AppendEntries, from: n1, to: n2, nth: all}
  - {drop: AppendEntriesReply, from: n3, to: n1, nth: all}
  - {operator: add, server: n3, await: false}
  - {wait: 100ms}
  - {crash: n1}
  - {perform: write x = 1, client: c1}
  - {await: operator, result: any}
check:
  - invariants
expect: pass
seeds: 1..10
