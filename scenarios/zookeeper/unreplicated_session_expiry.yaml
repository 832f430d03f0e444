# If only the leader removes an expired session's znodes, clients of other servers wait forever.
sim: 1
scenario: unreplicated_session_expiry
about: >-
  The broken variant omits the rule that session expiry is replicated like any other transaction.
nodes: {count: 3, run: zookeeper, variant: unreplicated_session_expiry}
clients: {count: 2, timeout: 5s}
workload: {kind: lock}
time: {run: 10s, recover: 1s}
steps:
  - {until: {role: leader}}
  - {perform: acquire x, client: c1, result: 1}
  - {crash: c1}
  - {wait: 3s}
check:
  - invariant: trees-agree
expect: {violation: trees-agree}
seeds: 1..10
