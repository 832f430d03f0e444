# A watcher that moves to a lagging member receives events that it has already seen.
sim: 1
scenario: future_watch_returns_old_events
about: >-
  The broken variant starts a watch from a future revision at the current one. Modelled on
  github.com/etcd-io/etcd/issues/20221.
nodes: {count: 3, run: etcd, variant: future_watch_returns_old_events}
clients: {count: 2, timeout: 2s}
workload: {kind: watch}
override:  # n1 is the first leader
  n1/random/election_timeout/1: 150ms
  n2/random/election_timeout/1: 250ms
  n3/random/election_timeout/1: 300ms
time: {run: 10s, recover: 1s}
steps:
  - {wait: 1s}
  - {hold: AppendEntries, from: n1, to: n3, nth: all, id: lag}
  - {perform: put x 1, client: c1, through: n1}
  - {perform: watch x, client: c2, through: n1}
  - {begin: watch x, client: c2, through: n3}
  - {wait: 20ms}
  - {end: lag}
  - {await: c2}
check: [watch]
expect: {violation: WCH002}
seeds: 1..10
