# A transaction executes as soon as it has a log position, and idle schedulers do not spin.
sim: 1
scenario: execution_is_not_delayed
about: >-
  Message delivery and disk syncs take 1 ms each, and an epoch takes 10 ms. The client timeout and
  the event limit are set to the expected cost of the protocol, so extra delays or messages fail the
  run.
nodes: {count: 3, run: calvin}
clients: {count: 1, timeout: 22ms, retries: false}
network: {latency: 1ms}
disk: {sync: 1ms}
workload: {kind: rw-register}
time: {run: 2s, recover: 0s}
limits: {events: 1500}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 2], client: c1}
  - {wait: 13ms}
  - {perform: [read x, read y], client: c1, result: [1, 2]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
