# With R + W <= N, a read may contact only replicas that the write has not reached.
sim: 1
scenario: small_quorums_read_stale
about: >-
  One replica acknowledges a write, and another serves the read. R = W = 1 with three replicas
  satisfies the misprinted condition Vr + Vw > V/2. See Raptis, Distributed Systems for
  Practitioners, first printing, section on quorums.
nodes: {count: 3, run: lww_quorum, settings: {r: 1, w: 1, read_repair: none}}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 5s, recover: 2s}
faults:
  - {at: 1s, slow: 100ms, link: n1>n2, for: 3s}
  - {at: 1s, slow: 100ms, link: n1>n3, for: 3s}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
