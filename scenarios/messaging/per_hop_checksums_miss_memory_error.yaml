# A bit flips in the memory of the broker, which then computes a valid checksum for the next hop.
# See Raptis, Distributed Systems for Practitioners, figure 94.
sim: 1
scenario: per_hop_checksums_miss_memory_error
nodes:
  count: 1
  run: messaging
  settings: {checksum: per_hop}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {operator: flip_bit, at: broker}
  - {perform: add x 5}
check: [invariants]
expect: {violation: payload-is-intact}
seeds: 1..3
