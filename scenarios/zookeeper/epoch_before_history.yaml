# A server that stores a new epoch before its history can crash and win an election with stale data.
sim: 1
scenario: epoch_before_history
about: >-
  The broken variant omits the rule that a follower enters the new epoch only after it has the
  leader's history (ZOOKEEPER-4643). n2 and n3 have x = 1. n1, which was down, learns of epoch 2 and
  crashes. Then n3 crashes, and n1 becomes the leader of n2.
nodes: {count: 3, run: zookeeper, variant: epoch_before_history}
clients: {count: 2, timeout: 2s}
time: {run: 10s, recover: 3s}
steps:
  - {drop: Vote, from: n1, to: n2, nth: 1}
  - {drop: Vote, from: n2, to: n1, nth: 1}
  - {until: {role: leader, node: n3}}
  - {crash: n1, id: down}
  - {perform: write x = 1, client: c1, through: n2}
  - {isolate: n2, id: away}
  - {until: {role: looking, node: n3}}
  - {end: down}
  - {until: {failpoint: history_unsynced, node: n1}}
  - {crash: n1, disk: lose-unsynced, id: again}
  - {crash: n3}
  - {end: away}
  - {end: again}
  - {until: {role: leader, node: n1}}
check:
  - invariant: leader-completeness
expect: {violation: leader-completeness}
seeds: 1..10
