# With f + 1 Byzantine replicas, two quorums can intersect in Byzantine replicas only.
sim: 1
scenario: two_of_four_equivocate
nodes: {count: 4, run: pbft}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {byzantine: n1, behavior: equivocate}
  - {byzantine: n2, behavior: equivocate}
  - {begin: write x = 1}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
