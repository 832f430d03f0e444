# A replica that accepts every update lets a delayed message overwrite a newer write.
sim: 1
scenario: older_replaces_newer
about: >-
  The broken variant omits the rule that a replica never replaces its tag with a smaller tag. The
  network reorders messages.
nodes: {count: 3, run: abd, variant: older_replaces_newer}
clients: {count: 3, timeout: 1s}
network: {latency: 1ms..20ms, reorder: 20%}
workload: {kind: register, rate: 10/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 5s, recover: 1s}
check:
  - invariant: tags-are-monotonic
  - linearizable
expect: {violation: tags-are-monotonic}
seeds: 1..5
