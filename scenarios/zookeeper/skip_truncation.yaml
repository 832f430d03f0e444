# A restarted leader that keeps an unreplicated change diverges from the other servers.
sim: 1
scenario: skip_truncation
about: >-
  The broken variant omits the rule that entries that the new leader lacks are removed from every
  history (Zab phase 2).
nodes: {count: 3, run: zookeeper, variant: skip_truncation}
clients: {count: 2, timeout: 2s, retries: false}
time: {run: 10s, recover: 3s}
steps:
  - {drop: Vote, from: n1, to: n2, nth: 1}
  - {drop: Vote, from: n2, to: n1, nth: 1}
  - {until: {role: leader, node: n3}}
  - {perform: write x = 1, client: c1, through: n1}
  - {drop: Proposals, from: n3, nth: all, id: unheard}
  - {begin: write x = 2, client: c1, through: n3}
  - {wait: 50ms}
  - {crash: n3, id: down}
  - {end: unheard}
  - {until: {role: leader}}
  - {perform: write x = 3, client: c2, through: n1}
  - {end: down}
  - {wait: 1s}
check:
  - invariant: total-order
expect: {violation: total-order}
seeds: 1..10
