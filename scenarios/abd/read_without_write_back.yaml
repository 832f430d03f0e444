# A read without write-back lets the next read return the previous value.
sim: 1
scenario: read_without_write_back
about: >-
  The broken variant omits the rule that a read has a second, write-back phase. A slow write has
  reached one replica. One reader finds it there, and the next reader contacts the other replicas.
  Intersecting quorums alone do not give linearizability. See Raptis, Distributed Systems for
  Practitioners, figure 60.
nodes: {count: 5, run: abd, variant: read_without_write_back}
clients: {count: 5, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 80%, write: 20%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {at: 500ms, reorder: 30%, by: 0s..300ms, links: all, for: 4s}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..20
