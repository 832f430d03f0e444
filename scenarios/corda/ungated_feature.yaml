# Alice upgrades and uses a feature that Bob cannot verify.
sim: 1
scenario: ungated_feature
nodes:
  ids: [bank, alice, bob]  # They hold the accounts a1, a2 and a3.
  run: corda
  variant: ungated_feature
  settings: {platform_version: 3, minimum_platform_version: 3}
  versions:
    v4: {settings: {platform_version: 4}}
clients: {count: 1, timeout: 2s}
workload: {kind: bank, accounts: 3, balance: 10}
time: {run: 3s, recover: 500ms}
steps:
  - {wait: 500ms}  # the bank issues 10 to each account
  - {shutdown: alice, restart_as: v4, for: 10ms}
  - {wait: 100ms}
  - {perform: [add a2 -1, add a3 1], result: any}
check: [invariants]
expect: {violation: no-split-validation}
seeds: 1..5
