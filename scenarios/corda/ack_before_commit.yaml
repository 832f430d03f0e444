# Bob loses a payment that he has acknowledged.
sim: 1
scenario: ack_before_commit
nodes:
  ids: [bank, alice, bob]  # They hold the accounts a1, a2 and a3.
  run: corda
  variant: ack_before_commit
clients: {count: 1, timeout: 2s}
workload: {kind: bank, accounts: 3, balance: 10}
time: {run: 3s, recover: 500ms}
steps:
  - {wait: 500ms}  # the bank issues 10 to each account
  - {perform: [add a2 -4, add a3 4]}
  - {crash: bob, disk: lose-unsynced, for: 50ms}
check: [invariants]
expect: {violation: ledger-settles}
seeds: 1..5
