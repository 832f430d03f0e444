# A watcher whose member crashes continues on another member without a gap or a duplicate.
sim: 1
scenario: watch_resumes_on_another_member
about: >-
  All members number the changes alike, so the revision after the last event is enough to resume a
  watch.
nodes: {count: 3, run: etcd}
clients: {count: 2, timeout: 2s}
workload: {kind: watch}
override:  # n1 is the first leader
  n1/random/election_timeout/1: 150ms
  n2/random/election_timeout/1: 250ms
  n3/random/election_timeout/1: 300ms
time: {run: 10s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: put x 1, client: c1, through: n3}
  - {perform: watch all, client: c2, through: n3}
  - {crash: n3}
  - {perform: put y 2, client: c1, through: n2}
  - {perform: del x, client: c1, through: n2}
  - {perform: watch all, client: c2, through: n2}
check: [watch, invariants]
expect: pass
seeds: 1..10
