# A read does not touch the log, so a server that has been fenced can still serve it.
sim: 1
scenario: local_read_is_stale
nodes: {count: 3, run: hbase, settings: {reads: local}}
clients: {count: 2, timeout: 5s}
time: {run: 4s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {pause: n2, id: paused}
  - {perform: write x = 2, client: c2}
  - {drop: Response, to: n2, nth: all}
  - {end: paused}
  - {perform: read x, client: c1}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..3
