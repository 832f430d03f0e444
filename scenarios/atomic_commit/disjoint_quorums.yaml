# If the abort quorum is too small by one, two participants commit and the third aborts.
sim: 1
scenario: disjoint_quorums
about: >-
  The broken variant omits the rule that every commit quorum intersects every abort quorum.
nodes:
  count: 3
  run: atomic_commit
  variant: disjoint_quorums
  settings: {protocol: quorum}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {drop: PrepareToCommit, from: c1, to: n3}
  - {drop: Commit, nth: all, from: c1}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {sent: Commit, from: c1}}
  - {partition: [[n1, n2], [n3]], id: cut}
  - {wait: 3s}
  - {end: cut}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..10
