# Version vectors with an entry per client lose no writes, but grow with the number of clients.
sim: 1
scenario: client_vectors_keep_siblings
about: >-
  Clients number their writes. A client whose last write was indeterminate continues under a new
  identifier, which adds another entry. See Raptis, Distributed Systems for Practitioners, figure
  43.
nodes: {count: 3, run: lww_quorum, settings: {order: clients}}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 5/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 10s, recover: 5s}
faults:
  - {at: 3s, partition: [[n1], [n2, n3]], for: 3s}
check:
  - invariants
  - invariant: siblings-observed
expect: pass
seeds: 1..10
