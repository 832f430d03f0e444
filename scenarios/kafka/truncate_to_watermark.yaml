# A follower that truncates to its stale high watermark discards an acknowledged record.
sim: 1
scenario: truncate_to_watermark
about: >-
  The broken variant omits the rule that a follower truncates only records that its leader never had
  (KIP-101). n3 truncates the record when n2 becomes leader, and becomes leader itself before it has
  fetched the record again.
nodes:
  count: 3
  run: kafka
  variant: truncate_to_watermark
  settings: {partitions: 1}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {crash: n1}
  - {drop: Fetched, to: n3, nth: all}
  - {until: {role: leader, node: n2}}
  - {until: {role: follower, node: n3}}
  - {crash: n2}
  - {until: {role: leader, node: n3}}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
