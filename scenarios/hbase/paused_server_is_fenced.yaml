# The server of x pauses until its region has moved, and then gets a write before it hears from
# ZooKeeper. Its append fails, so it aborts, and c1 repeats the write at n3.
sim: 1
scenario: paused_server_is_fenced
nodes: {count: 3, run: hbase, settings: {lease: 10s}}
clients: {count: 2, timeout: 5s}
time: {run: 4s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {pause: n2, id: paused}
  - {perform: write x = 2, client: c2}
  - {drop: Response, to: n2, nth: all}
  - {end: paused}
  - {begin: write x = 3, client: c1}
  - {until: {failpoint: aborted, node: n2}}
  - {await: c1}
  - {perform: read x, client: c2, result: 3}
check: [linearizable, invariants]
expect: pass
seeds: 1..3
