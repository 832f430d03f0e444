# An instance for which no value is ever proposed blocks all later commands.
sim: 1
scenario: gaps_not_filled
about: >-
  The broken variant omits the rule that a new leader fills gaps with no-ops. n1 proposes values for
  instances 2 and 3 and crashes. Only the proposal for instance 3 has reached another server.
nodes: {count: 3, run: paxos, variant: gaps_not_filled, settings: {round_timeout: 5s}}
clients: {count: 4, timeout: 5s}
override:
  n1/random/leader_timeout/1: 10ms
  n1/disk/sync/3/delay: 1m  # sync of n1's own vote for instance 2
  n1/disk/sync/4/delay: 1m  # sync of n1's own vote for instance 3
  n2/random/leader_timeout/1: 1s
  n3/random/leader_timeout/1: 1h
time: {run: 20s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {hold: Accept, from: n1, id: late}
  - {begin: write x = 2, client: c2, through: n1}
  - {until: {held: Accept, from: n1, nth: 2}}
  - {begin: write x = 3, client: c3, through: n1}
  - {until: {held: Accept, from: n1, nth: 2}}
  - {deliver: Accept, from: n1, to: n2, nth: 2}
  - {wait: 50ms}
  - {drop: Accept, from: n1, nth: all}
  - {crash: n1, disk: lose-unsynced}
  - {wait: 2s}
check:
  - invariant: all-nodes-learn
expect: {violation: all-nodes-learn}
seeds: 1..10
