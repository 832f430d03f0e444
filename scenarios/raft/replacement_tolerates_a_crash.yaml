# Joint consensus keeps two of three servers available even if a dead member's replacement crashes.
sim: 1
scenario: replacement_tolerates_a_crash
about: >-
  n3 has crashed, and n4 is to replace it. n4 crashes too as soon as the change is in the log. With
  joint consensus, n1 and n2 are a majority of both configurations. With `replacement: one_by_one`,
  the intermediate configuration has four members, and two of four are not a majority.
nodes:
  count: 4
  run: raft
  settings: {members: 3}
clients: {count: 1, timeout: 5s}
time: {run: 20s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1}
  - {operator: transfer, to: n1}
  - {wait: 100ms}
  - {crash: n3}
  - {operator: replace, server: n3, by: n4, await: false}
  - {until: {failpoint: entry_appended_unsynced, node: n1}}
  - {crash: n4}
  - {perform: write x = 2, client: c1, through: n1}
  - {await: operator}
check:
  - invariants
expect: pass
seeds: 1..10
