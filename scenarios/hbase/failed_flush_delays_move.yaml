# A server that cannot flush a region does not report it as closed, because the next server would
# not read its log.
sim: 1
scenario: failed_flush_delays_move
nodes: {count: 3, run: hbase}
clients: {count: 2, timeout: 5s}
time: {run: 8s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {drop: Packet, from: n2, nth: all, id: unwritable}
  - {operator: move, key: x, to: n3, result: fail}
  - {wait: 3s}
  - {end: unwritable}
  - {perform: read x, client: c2, result: 1}
check: [linearizable, invariants]
expect: pass
seeds: 1..2
