# A coordinator that treats a duplicated request as a new transaction executes it twice.
sim: 1
scenario: execute_twice
about: >-
  The broken variant omits the rule that a transaction is executed once, under an identifier that
  its coordinator assigned. The network duplicates messages, and the duplicate of Execute is
  executed too.
nodes: {count: 3, run: two_phase_commit, variant: execute_twice}
clients: {count: 3, timeout: 2s, retries: false}
network: {duplicate: 5%}
workload: {kind: list-append, rate: 5/s}
time: {run: 5s, recover: 2s}
check:
  - strict-serializable
expect: {violation: TXN014}
seeds: 1..20
