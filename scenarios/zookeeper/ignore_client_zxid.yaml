# Without tracking its last seen transaction, a client that switches servers reads an older value.
sim: 1
scenario: ignore_client_zxid
about: >-
  The broken variant omits the rule that a server responds only after it has caught up with the last
  transaction that the client has seen.
nodes: {count: 3, run: zookeeper, variant: ignore_client_zxid, settings: {reads: local}}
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
  - {perform: read x, client: c2, through: n1, result: 2}
  - {perform: read x, client: c2, through: n2, result: 1}
  - {end: late}
check:
  - sequential-consistency
expect: {violation: sequential-consistency}
seeds: 1..10
