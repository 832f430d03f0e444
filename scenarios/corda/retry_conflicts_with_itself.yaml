# Alice crashes after the notary has signed, and her retry is taken for a double spend.
sim: 1
scenario: retry_conflicts_with_itself
nodes:
  ids: [bank, alice, bob]  # They hold the accounts a1, a2 and a3.
  run: corda
  variant: retry_conflicts_with_itself
clients: {count: 1, timeout: 2s}
workload: {kind: bank, accounts: 3, balance: 10}
time: {run: 3s, recover: 500ms}
steps:
  - {wait: 500ms}  # the bank issues 10 to each account
  - {begin: [add a2 -4, add a3 4]}
  - {until: {failpoint: notarized, node: alice}}
  - {crash: alice, disk: lose-unsynced, for: 50ms}
  - {await: c1, result: any}
check: [invariants]
expect: {violation: ledger-settles}
seeds: 1..5
