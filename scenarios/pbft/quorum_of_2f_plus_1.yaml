# Among five replicas, two quorums of three may share only the Byzantine primary.
sim: 1
scenario: quorum_of_2f_plus_1
nodes: {count: 5, run: pbft, variant: quorum_of_2f_plus_1}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {byzantine: n1, behavior: equivocate}
  - {begin: write x = 1}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
