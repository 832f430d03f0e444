# With per-server version vectors, the second of two concurrent writes erases the first.
sim: 1
scenario: per_server_vectors_lose_a_sibling
about: >-
  The broken variant omits the rule that a version's dot is kept separately from the versions that
  its writer had seen. C writes V and D writes W through server B, neither having read. W's vector
  {B: 2} dominates V's vector {B: 1}, so V is lost. See Raptis, Distributed Systems for
  Practitioners, figure 44.
nodes:
  {count: 3, run: lww_quorum, variant: per_server_vectors, settings: {order: siblings}}
clients: {count: 6, timeout: 1s}
workload: {kind: register, rate: 5/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 3s, recover: 1s}
check:
  - invariant: siblings-are-not-lost
expect: {violation: siblings-are-not-lost}
seeds: 1..5
