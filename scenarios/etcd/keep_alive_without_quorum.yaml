# A deposed leader acknowledges keep-alives while its successor lets the lease expire.
sim: 1
scenario: keep_alive_without_quorum
about: >-
  n1 is suspended until the lease has expired under the next leader. When it resumes, it still
  believes that it leads, and the broken variant does not confirm that. Reported as github.com/etcd-
  io/etcd/issues/15247.
nodes: {count: 3, run: etcd, variant: keep_alive_without_quorum, settings: {lease_ttl: 300ms}}
clients: {count: 1, timeout: 2s}
workload: {kind: lock}
override:  # n1 is the first leader
  n1/random/election_timeout/1: 150ms
  n2/random/election_timeout/1: 250ms
  n3/random/election_timeout/1: 300ms
time: {run: 10s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: acquire x, client: c1, through: n1}
  - {pause: n1, clocks: freeze, id: suspended}
  - {partition: [[n1], [n2, n3]]}
  - {wait: 2s}
  - {end: suspended}
  - {wait: 1s}
check: [invariants]
expect: {violation: lease-lasts-its-ttl}
seeds: 1..10
