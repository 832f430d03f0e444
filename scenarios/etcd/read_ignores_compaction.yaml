# A read at a compacted revision must fail, because some of its versions are gone.
sim: 1
scenario: read_ignores_compaction
about: >-
  c2 reads x and then y at the revision of its first read. In between, y is overwritten and the
  history is compacted. The broken variant reports that y did not exist.
nodes: {count: 3, run: etcd, variant: read_ignores_compaction, settings: {consensus_timeout: 500ms}}
clients: {count: 2, timeout: 2s}
workload: {kind: rw-register}
override:  # n1 is the first leader
  n1/random/election_timeout/1: 150ms
  n2/random/election_timeout/1: 250ms
  n3/random/election_timeout/1: 300ms
time: {run: 10s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 1], client: c1, through: n1}
  - {hold: Range, from: c2, nth: 2, id: second_read}
  - {begin: [read x, read y], client: c2, through: n1}
  - {until: {held: Range, from: c2}}
  - {perform: [write y = 2], client: c1, through: n1}
  - {operator: compact}
  - {wait: 10ms}
  - {end: second_read}
  - {await: c2}
check: [serializable]
expect: {violation: serializable}
seeds: 1..10
