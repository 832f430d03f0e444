# An election that ignores epochs picks a leader that lacks transactions of a later epoch.
sim: 1
scenario: election_ignores_epoch
about: >-
  The broken variant omits the rule that the history with the later epoch is newer. Only n3 has
  transaction 1.3 (epoch 1, counter 3), and 2.1 commits without n3. When n3 restarts, it wins the
  election because counter 3 exceeds counter 1.
nodes: {count: 3, run: zookeeper, variant: election_ignores_epoch}
clients: {count: 3, timeout: 2s, retries: false}
time: {run: 10s, recover: 3s}
steps:
  - {drop: Vote, from: n1, to: n2, nth: 1}
  - {drop: Vote, from: n2, to: n1, nth: 1}
  - {until: {role: leader, node: n3}}
  - {perform: write x = 1, client: c1, through: n1}
  - {drop: Proposals, from: n3, nth: all, id: unheard}
  - {begin: write x = 2, client: c1, through: n3}
  - {begin: write x = 3, client: c3, through: n3}
  - {wait: 50ms}
  - {crash: n3, id: down}
  - {end: unheard}
  - {until: {role: leader}}
  - {perform: write x = 4, client: c2, through: n1}
  - {crash: n2}
  - {crash: n1, for: 10ms}
  - {end: down}
  - {until: {role: leader}}
check:
  - invariant: leader-completeness
expect: {violation: leader-completeness}
seeds: 1..10
