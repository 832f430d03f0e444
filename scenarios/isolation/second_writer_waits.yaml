# A transaction that would overwrite uncommitted data waits until the first writer has finished.
sim: 1
scenario: second_writer_waits
about: >-
  Even the weakest isolation level prevents dirty writes. See Raptis, Distributed Systems for
  Practitioners, on dirty writes.
nodes: {count: 1, run: isolation, settings: {isolation: read_uncommitted}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: list-append}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {hold: Write, from: c1, nth: 2, id: late}
  - {begin: [append x 1, append y 1], client: c1}
  - {until: {held: Write, from: c1}}
  - {begin: [append x 2, append y 2], client: c2}
  - {end: late}
  - {await: c1}
  - {await: c2}
  - {perform: [read x, read y], client: c2, result: [[1, 2], [1, 2]]}
check:
  - read-uncommitted
  - invariants
expect: pass
seeds: 1..10
