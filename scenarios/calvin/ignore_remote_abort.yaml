# If each node decides alone, one node credits a transfer that the other cannot debit.
sim: 1
scenario: ignore_remote_abort
about: >-
  The broken variant omits the rule that no node applies a transaction if any node cannot apply its
  part.
nodes: {count: 3, run: calvin, variant: ignore_remote_abort}
clients: {count: 4, timeout: 2s}
workload: {kind: bank, rate: 20/s, balance: 5}
time: {run: 5s, recover: 2s}
check:
  - bank
  - invariant: all-or-nothing
expect: {violation: all-or-nothing}
seeds: 1..20
