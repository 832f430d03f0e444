# If an uncommitted epoch is published, two transactions get the same log position.
sim: 1
scenario: order_without_sync
about: >-
  The broken variant omits the rule that schedulers receive an epoch only after a majority of the
  sequencers has synced it. n1 executes an epoch that is then lost with the leader.
nodes: {count: 3, run: calvin, variant: order_without_sync}
clients: {count: 2, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 2s}
steps:
  - {perform: [append x 1], client: c1}
  - {wait: 200ms}
  - {drop: AppendEntries, nth: all, id: unreplicated}
  - {begin: [append x 2], client: c1}
  - {until: {failpoint: epoch_closed}}
  - {wait: 20ms}
  - {crash: sequencer.leader}
  - {crash: c1}
  - {end: unreplicated}
  - {perform: [append y 3], client: c2, result: any}
check:
  - invariant: same-log-everywhere
expect: {violation: same-log-everywhere}
seeds: 1..10
