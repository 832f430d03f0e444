# A progress notification that overtakes events makes a resumed watch skip them.
sim: 1
scenario: progress_overtakes_events
about: >-
  In the broken variant, a response that holds only some of the pending events reports the member's
  current revision. Modelled on github.com/etcd-io/etcd/issues/15220.
nodes: {count: 3, run: etcd, variant: progress_overtakes_events, settings: {watch_batch_max: 1}}
clients: {count: 2, timeout: 2s}
workload: {kind: watch}
time: {run: 10s, recover: 1s}
steps:
  - {perform: put x 1, client: c1}
  - {perform: put x 2, client: c1}
  - {wait: 200ms}
  - {perform: watch x, client: c2}
check: [watch]
expect: {violation: WCH001}
seeds: 1..10
