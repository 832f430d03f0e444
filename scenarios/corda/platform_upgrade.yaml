# A new feature is used only when no older node can run.
sim: 1
scenario: platform_upgrade
about: >-
  Alice upgrades first. On the flag day, the minimum platform version rises, and Bob does not start
  until he has upgraded too. See Raptis, Distributed Systems for Practitioners, the case study on
  Corda.
nodes:
  ids: [bank, alice, bob]  # They hold the accounts a1, a2 and a3.
  run: corda
  settings: {platform_version: 3, minimum_platform_version: 3}
  versions:
    v4: {settings: {platform_version: 4}}
    v3_after_flag_day: {settings: {minimum_platform_version: 4}}
    v4_after_flag_day: {settings: {platform_version: 4, minimum_platform_version: 4}}
clients: {count: 1, timeout: 2s}
workload: {kind: bank, accounts: 3, balance: 10}
time: {run: 3s, recover: 500ms}
steps:
  - {wait: 500ms}  # the bank issues 10 to each account
  - {shutdown: alice, restart_as: v4, for: 10ms}
  - {wait: 100ms}
  - {perform: [add a2 -1, add a3 1]}  # uses only the features of version 3
  - {shutdown: bank, restart_as: v4_after_flag_day, for: 10ms}
  - {shutdown: alice, restart_as: v4_after_flag_day, for: 10ms}
  - {shutdown: bob, restart_as: v3_after_flag_day, for: 10ms}
  - {wait: 100ms}
  - {begin: [add a2 -2, add a3 2]}  # needs version 4, and waits for Bob
  - {wait: 500ms}
  - {shutdown: bob, restart_as: v4_after_flag_day, for: 10ms}
  - {await: c1}
  - {perform: [read a1, read a2, read a3], result: [10, 7, 13]}
check: [bank, invariants]
expect: pass
seeds: 1..5
