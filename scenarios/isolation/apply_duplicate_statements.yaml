# Without deduplication, a duplicated message makes the store append a value twice.
sim: 1
scenario: apply_duplicate_statements
about: >-
  The broken variant omits the rule that the store executes each step of a transaction once, however
  often it is requested.
nodes:
  count: 1
  run: isolation
  variant: apply_duplicate_statements
  settings: {isolation: two_phase_locking}
clients: {count: 4, timeout: 2s}
network: {duplicate: 5%}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..20
