# The next server has listed the store files when the former one resumes its compaction and removes
# them. The next server lists them again.
sim: 1
scenario: compaction_during_open
nodes: {count: 3, run: hbase, settings: {roll_after: 1, compact_after: 2}}
clients: {count: 2, timeout: 5s}
time: {run: 6s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 500ms}
  - {begin: write x_a = 2, client: c1}
  - {until: {failpoint: compaction_started, node: n2}}
  - {pause: n2, id: gc}
  - {hold: Lookup, from: n3, nth: 2, id: after_listing}
  - {until: {held: Lookup}}
  - {drop: Lookup, from: n3, nth: all, id: retries}
  - {end: gc}
  - {wait: 300ms}
  - {end: retries}
  - {end: after_listing}
  - {perform: read x, client: c2, result: 1}
check: [linearizable, invariants]
expect: pass
seeds: 1..2
