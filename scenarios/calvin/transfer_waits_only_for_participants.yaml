# A transfer is acknowledged as soon as the balance from the other node has arrived.
sim: 1
scenario: transfer_waits_only_for_participants
about: >-
  No protocol timer expires before the client's timeout, so the response cannot depend on a timer.
nodes: {count: 2, run: calvin, settings: {rpc_timeout: 2s}}
clients: {count: 1, timeout: 100ms}
workload: {kind: bank}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 1500ms}
  - {perform: [write a1 = 1], client: c1}
  - {hold: RemoteValues, id: late}
  - {begin: [add a1 -1, add a2 1], client: c1}
  - {wait: 50ms}
  - {end: late}
  - {await: c1}
check:
  - invariants
expect: pass
seeds: 1..10
