# Even with R + W > N, one read can return a new value and a later read the old value.
sim: 1
scenario: intersecting_quorums_are_not_linearizable
about: >-
  An in-flight write has reached one replica. A quorum that includes this replica returns the new
  value, and a later quorum without it returns the old value. The protocol is unmodified and the
  clocks are correct, but read repair runs after the response. Compare scenarios/abd. See Raptis,
  Distributed Systems for Practitioners, figure 60.
nodes: {count: 3, run: lww_quorum}
clients: {count: 5, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 80%, write: 20%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {at: 500ms, reorder: 30%, by: 0s..40ms, links: all, for: 4s}
check:
  - invariant: quorums-intersect
  - linearizable
expect: {violation: LIN001}
seeds: 1..20
