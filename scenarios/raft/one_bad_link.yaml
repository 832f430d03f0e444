# A link that fails in one direction may cause elections but never violates safety.
sim: 1
scenario: one_bad_link
about: >-
  Messages from n1 do not reach n2, which still hears from the other server. Later that link heals
  and the link from n1 to n3 fails. Another link is slow.
nodes: {count: 3, run: raft}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 30s, recover: 5s}
faults:
  - {at: 3s, one_way: {from: [n1], to: [n2]}, for: 10s}
  - {at: 13s, one_way: {from: [n1], to: [n3]}, for: 10s}
  - {at: 5s, slow: 30ms, link: n3>n1, for: 15s}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
