# To stay consistent during a partition, the side without a quorum must reject requests.
sim: 1
scenario: figure_9_consistent_side_refuses
about: >-
  With R = W = 2, the side of n1 has only one replica, so its write is indeterminate and its read
  fails. The other side continues, and no read returns a wrong value. See Raptis, Distributed
  Systems for Practitioners, figures 8 and 9.
nodes:
  count: 3
  run: lww_quorum
  settings: {read_repair: none, anti_entropy: 0s, handoff: 0s, rpc_timeout: 100ms}
clients: {count: 3, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {partition: [[n1], [n2, n3]]}
  - {perform: write x = 2, client: c1, through: n1, result: {info: on 1 of 2 replicas}}
  - {perform: read x, client: c2, through: n1, result: {fail: too few replicas answered}}
  - {perform: write x = 3, client: c3, through: n2}
  - {perform: read x, client: c2, through: n3, result: 3}
check:
  - invariants
  - linearizable
expect: pass
seeds: 1..10
