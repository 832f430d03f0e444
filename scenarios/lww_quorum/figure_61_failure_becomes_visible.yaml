# A write that was reported as failed is read, and read repair copies it to the other replicas.
sim: 1
scenario: figure_61_failure_becomes_visible
about: >-
  Only one replica receives the write, and the client wrongly reports a failure. A reader finds the
  value and repairs the others, so the value survives even when the first replica is unreachable.
  See Raptis, Distributed Systems for Practitioners, figure 61.
nodes:
  count: 3
  run: lww_quorum
  variant: no_quorum_is_failure
  settings: {read_repair: before, anti_entropy: 0s, handoff: 0s, rpc_timeout: 100ms}
clients: {count: 3, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {drop: Keep, from: n1, nth: all, id: unheard}
  - {perform: write x = 2, client: c1, through: n1, result: {fail: on 1 of 2 replicas}}
  - {end: unheard}
  - {perform: read x, client: c2, through: n1, result: 2}
  - {isolate: n1}
  - {perform: read x, client: c3, through: n2, result: 2}
check:
  - invariants
  - linearizable
expect: {violation: LIN002}
seeds: 1..10
