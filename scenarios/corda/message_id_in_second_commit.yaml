# Alice crashes between storing a flow and storing the id of its request, and pays twice.
sim: 1
scenario: message_id_in_second_commit
nodes:
  ids: [bank, alice, bob]  # They hold the accounts a1, a2 and a3.
  run: corda
  variant: message_id_in_second_commit
clients: {count: 1, timeout: 2s}
workload: {kind: bank, accounts: 3, balance: 10}
time: {run: 3s, recover: 500ms}
steps:
  - {wait: 500ms}  # the bank issues 10 to each account
  - {begin: [add a2 -4, add a3 4]}
  - {until: {failpoint: flow_started, node: alice}}
  - {crash: alice, disk: lose-unsynced, for: 50ms}
  - {await: c1, result: any}
check: [invariants]
expect: {violation: flow-runs-once}
seeds: 1..5
