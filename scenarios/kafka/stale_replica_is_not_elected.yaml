# A partition has no leader while the only broker with all its records is unavailable.
sim: 1
scenario: stale_replica_is_not_elected
nodes: {count: 3, run: kafka, settings: {partitions: 1, flush: always}}
clients: {count: 2, timeout: 2s}
time: {run: 15s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {crash: n1, id: first}
  - {crash: n3, id: third}
  - {perform: send x 2, client: c1, through: n2}
  - {pause: n2, id: away}
  - {wait: 1s}
  - {end: first}
  - {end: third}
  - {perform: send x 3, client: c2, through: n1, result: info}
  - {end: away}
  - {perform: send x 4, client: c1, through: n2}
  - {perform: poll x, client: c1, through: n2, result: any}
check:
  - kafka
  - invariants
expect: pass
seeds: 1..10
