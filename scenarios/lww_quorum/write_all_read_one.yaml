# With write-all, read-one, reads are never stale, but one failed node blocks all writes.
sim: 1
scenario: write_all_read_one
about: >-
  There are three replicas, with W = 3 and R = 1. While n3 is isolated, no write is acknowledged,
  but reads continue. With R = 3 and W = 1, reads would be blocked instead.
nodes: {count: 3, run: lww_quorum, settings: {r: 1, w: 3}}
clients: {count: 3, timeout: 300ms}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 70%, write: 30%, cas: 0%}}
time: {run: 10s, recover: 5s}
faults:
  - {at: 3s, isolate: n3, for: 4s}
check:
  - invariant: quorums-intersect
  - invariant: write-quorum-reached
  - invariant: replicas-converge
expect: pass
seeds: 1..10
