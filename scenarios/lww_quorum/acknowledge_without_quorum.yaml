# A write that is acknowledged before W replicas have it can be missed by a read quorum.
sim: 1
scenario: acknowledge_without_quorum
about: >-
  The broken variant omits the rule that the coordinator waits for W acknowledgments. Without that
  rule, R + W > N guarantees nothing.
nodes: {count: 3, run: lww_quorum, variant: acknowledge_without_quorum}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {at: 1s, slow: 20ms, link: n1>n2, for: 3s}
  - {at: 1s, slow: 20ms, link: n1>n3, for: 3s}
check:
  - invariant: quorums-intersect
expect: {violation: quorums-intersect}
seeds: 1..20
