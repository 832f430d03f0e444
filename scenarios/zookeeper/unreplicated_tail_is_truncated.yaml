# A restarted leader truncates the entries that it never replicated.
sim: 1
scenario: unreplicated_tail_is_truncated
about: >-
  The client never received a response, so the change may be lost. The other servers have continued
  without it.
nodes: {count: 3, run: zookeeper}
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
  - invariants
  - invariant: history-truncated
expect: pass
seeds: 1..10
