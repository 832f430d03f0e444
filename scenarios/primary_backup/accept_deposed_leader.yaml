# Backups that still acknowledge a deposed leader let it acknowledge a write that is then lost.
sim: 1
scenario: accept_deposed_leader
about: >-
  The broken variant omits the rule that a server that knows of a later view ignores the leader of
  an earlier view. Same steps as deposed_leader_cannot_acknowledge.
nodes: {count: 3, run: primary_backup, variant: accept_deposed_leader}
clients: {count: 3, timeout: 1s}
time: {run: 20s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {pause: n1, clocks: run, id: collects_garbage}
  - {drop: Copy, to: n1, nth: all}
  - {until: {role: leader, node: n2}}
  - {perform: write x = 2, client: c2, through: n2}
  - {drop: Alive, from: n1, nth: all}
  - {end: collects_garbage}
  - {perform: write x = 3, client: c1, through: n1}
  - {perform: read x, client: c3, through: n2, result: 2}
check:
  - linearizable
  - invariant: one-command-per-position
expect: {violation: one-command-per-position}
seeds: 1..10
