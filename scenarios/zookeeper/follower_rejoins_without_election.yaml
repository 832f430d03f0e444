# A restarted follower rejoins the leader of the epoch that it has already promised.
sim: 1
scenario: follower_rejoins_without_election
about: >-
  Only a promise for a later epoch makes the leader step down. Once n1 has found the leader, all
  votes are lost, so the last write succeeds only if no further election is needed.
nodes: {count: 3, run: zookeeper}
clients: {count: 1, timeout: 2s}
network: {latency: 1ms}
disk: {sync: 1ms}
time: {run: 6s, recover: 0s}
steps:
  - {drop: Vote, from: n1, to: n2, nth: all}
  - {drop: Vote, from: n2, to: n1, nth: all}
  - {until: {role: leader, node: n3}}
  - {perform: write x = 1, through: n1}
  - {crash: n1, for: 10ms}
  - {until: {sent: FollowerInfo, from: n1}}
  - {drop: Vote, nth: all}
  - {wait: 100ms}
  # n2 cannot find the leader again, so the quorum needs n1.
  - {crash: n2, for: 10ms}
  - {perform: write x = 2, through: n1}
check:
  - invariants
expect: pass
seeds: 1..10
