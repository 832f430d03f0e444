# A server loses contact with ZooKeeper, but not with HDFS or c1. It appends another edit after the
# master has read its log.
sim: 1
scenario: split_without_lease_recovery
nodes: {count: 3, run: hbase, variant: split_without_lease_recovery}
clients: {count: 2, timeout: 5s}
time: {run: 4s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {drop: Ping, from: n2, nth: all}
  - {drop: Response, to: n2, nth: all}
  - {until: {failpoint: logs_read}}
  - {perform: write x = 2, client: c1}
check: [invariants]
expect: {violation: acknowledged-edits-survive}
seeds: 1..3
