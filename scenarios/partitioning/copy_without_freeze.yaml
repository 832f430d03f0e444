# A write between the copy and the switch is lost.
sim: 1
scenario: copy_without_freeze
about: >-
  x moves from n3 to n2. n3 has sent its copy of x, but goes on accepting writes until it drops
  the row.
nodes:
  count: 3
  run: partitioning
  variant: copy_without_freeze
  settings: {scheme: range, sample_rows: 100}
clients: {count: 2, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: router1}
  - {hold: Acquire, id: copy}
  - {operator: remove_node, node: n3, await: false}
  - {until: {held: Acquire}}
  - {begin: write x = 2, client: c1}
  - {wait: 50ms}
  - {end: copy}
  - {await: c1}
  - {wait: 100ms}
  - {perform: read x, client: c2}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..3
