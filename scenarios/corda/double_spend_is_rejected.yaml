# Alice spends a state twice, and every attempt to get away with it fails.
sim: 1
scenario: double_spend_is_rejected
about: >-
  The notary rejects the second transaction, also after a failover. The payee rejects it without the
  signature of that notary. See Raptis, Distributed Systems for Practitioners, the case study on
  Corda.
nodes:
  ids: [bank, alice, bob]  # They hold the accounts a1, a2 and a3.
  run: corda
  settings: {notaries: 2}
clients: {count: 1, timeout: 2s}
workload: {kind: bank, accounts: 3, balance: 10}
time: {run: 4s, recover: 500ms}
steps:
  - {wait: 500ms}  # the bank issues 10 to each account
  - {perform: [add a2 -10, add a1 10]}
  - {operator: cheat, by: double_spend, from: a2, to: a3, result: fail}
  - {crash: notary_b.leader, for: 1s}
  - {operator: cheat, by: double_spend, from: a2, to: a3, result: fail}
  - {operator: cheat, by: skip_notary, from: a2, to: a3, result: fail}
  - {operator: cheat, by: other_notary, from: a2, to: a3, result: fail}
  - {operator: cheat, by: counterfeit, from: a2, to: a3, result: fail}
  - {perform: [read a1, read a2, read a3], result: [20, 0, 10]}
check: [bank, invariants]
expect: pass
seeds: 1..5
