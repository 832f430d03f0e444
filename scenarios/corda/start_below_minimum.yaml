# Bob keeps running an old version after the flag day, and rejects a final payment.
sim: 1
scenario: start_below_minimum
nodes:
  ids: [bank, alice, bob]  # They hold the accounts a1, a2 and a3.
  run: corda
  variant: start_below_minimum
  settings: {platform_version: 3, minimum_platform_version: 3}
  versions:
    v3_after_flag_day: {settings: {minimum_platform_version: 4}}
    v4_after_flag_day: {settings: {platform_version: 4, minimum_platform_version: 4}}
clients: {count: 1, timeout: 2s}
workload: {kind: bank, accounts: 3, balance: 10}
time: {run: 3s, recover: 500ms}
steps:
  - {wait: 500ms}  # the bank issues 10 to each account
  - {shutdown: bank, restart_as: v4_after_flag_day, for: 10ms}
  - {shutdown: alice, restart_as: v4_after_flag_day, for: 10ms}
  - {shutdown: bob, restart_as: v3_after_flag_day, for: 10ms}
  - {wait: 100ms}
  - {begin: [add a2 -2, add a3 2]}
  - {wait: 500ms}
  - {shutdown: bob, restart_as: v4_after_flag_day, for: 10ms}
  - {await: c1}
check: [invariants]
expect: {violation: no-split-validation}
seeds: 1..5
