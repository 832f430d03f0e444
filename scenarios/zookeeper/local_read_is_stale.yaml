# A local read returns a stale value on a server that has not yet received a change.
sim: 1
scenario: local_read_is_stale
about: >-
  n3 is the leader, and its proposals to n2 are delayed. After the write has completed, a client of
  n2 reads the old value.
nodes: {count: 3, run: zookeeper, settings: {reads: local}}
clients: {count: 2, timeout: 5s}
time: {run: 10s, recover: 1s}
steps:
  - {drop: Vote, from: n1, to: n2, nth: all}
  - {drop: Vote, from: n2, to: n1, nth: all}
  - {until: {role: leader, node: n3}}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {hold: Proposals, to: n2, id: late}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c2, through: n2, result: 1}
  - {end: late}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
