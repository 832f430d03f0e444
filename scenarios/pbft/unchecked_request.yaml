# The primary alters a request, and the backups execute it.
sim: 1
scenario: unchecked_request
nodes: {count: 4, run: pbft, variant: unchecked_request}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {byzantine: n1, behavior: lie}
  - {begin: write x = 1}
  - {wait: 1s}
check: [invariants]
expect: {violation: validity}
seeds: 1..5
