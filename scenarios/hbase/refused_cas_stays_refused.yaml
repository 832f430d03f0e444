# The retry of a cas is refused. The first attempt arrives when the condition has become true, but
# the server has logged the refusal.
sim: 1
scenario: refused_cas_stays_refused
nodes: {count: 3, run: hbase}
clients: {count: 2, timeout: 5s}
time: {run: 4s, recover: 1s}
steps:
  - {perform: write x = 0, client: c1}
  - {hold: Mutate, from: c1, nth: 1, id: late}
  - {perform: cas x 1 -> 2, client: c1, result: fail}
  - {perform: cas x 0 -> 1, client: c2}
  - {end: late}
  - {wait: 100ms}
  - {perform: read x, client: c2, result: 1}
check: [linearizable, invariants]
expect: pass
seeds: 1..2
