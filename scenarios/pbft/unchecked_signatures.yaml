# One replica forges a whole quorum of votes.
sim: 1
scenario: unchecked_signatures
nodes: {count: 4, run: pbft, variant: unchecked_signatures}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {byzantine: n1, behavior: forge}
  - {begin: write x = 1}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
