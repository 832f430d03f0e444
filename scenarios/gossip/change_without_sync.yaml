# A node that loses its count in a crash has its new increments mistaken for old increments.
sim: 1
scenario: change_without_sync
about: >-
  The broken variant omits the rule that a change is synced before it is gossiped. n1 has announced
  a count of 5 and restarts from 0. Its new count of 1 is less than 5, so the other nodes ignore it.
nodes: {count: 3, run: gossip, variant: change_without_sync, settings: {anti_entropy: 1s}}
clients: {count: 2, timeout: 1s}
time: {run: 10s, recover: 4s}
steps:
  - {perform: add x 5, client: c1, through: n1}
  - {wait: 500ms}
  - {crash: n1, disk: lose-unsynced, id: down}
  - {end: down}
  - {perform: add x 1, client: c2, through: n1}
  - {wait: 4s}
check:
  - invariant: dots-are-unique
expect: {violation: dots-are-unique}
seeds: 1..10
