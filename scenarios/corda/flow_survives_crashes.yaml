# A payment happens once although both parties crash at each step.
sim: 1
scenario: flow_survives_crashes
nodes:
  ids: [bank, alice, bob]  # They hold the accounts a1, a2 and a3.
  run: corda
clients: {count: 1, timeout: 2s}
workload: {kind: bank, accounts: 3, balance: 10}
time: {run: 3s, recover: 500ms}
steps:
  - {wait: 500ms}  # the bank issues 10 to each account
  - {begin: [add a2 -4, add a3 4]}
  - {until: {failpoint: flow_started, node: alice}}
  - {crash: alice, disk: lose-unsynced, for: 50ms}
  - {until: {failpoint: notarized, node: alice}}
  - {crash: alice, disk: lose-unsynced, for: 50ms}
  - {until: {failpoint: transaction_received, node: bob}}
  - {crash: bob, disk: lose-unsynced, for: 50ms}
  - {await: c1}
  - {perform: [read a1, read a2, read a3], result: [10, 6, 14]}
check: [bank, invariants]
expect: pass
seeds: 1..5
