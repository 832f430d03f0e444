# Dotted version vectors keep every version that a writer had not seen as a sibling.
sim: 1
scenario: dotted_vectors_keep_siblings
about: >-
  The writes of per_server_vectors_lose_a_sibling leave two siblings here. A client that has read
  both siblings replaces both. See Raptis, Distributed Systems for Practitioners, figure 45.
nodes: {count: 3, run: lww_quorum, settings: {order: siblings}}
clients: {count: 6, timeout: 1s}
workload: {kind: register, rate: 5/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 10s, recover: 5s}
faults:
  - {at: 3s, partition: [[n1], [n2, n3]], for: 3s}
check:
  - invariants
  - invariant: siblings-observed
expect: pass
seeds: 1..10
