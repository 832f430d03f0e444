# A write travels down the chain and back without extra delay, and a read is forwarded to the tail.
sim: 1
scenario: chain_write_and_read_path
about: >-
  Message delivery and disk syncs take 1 ms each. The client timeout and the event limit are set to
  the expected cost of the protocol, so extra delays or messages fail the run.
nodes: {count: 3, run: primary_backup, settings: {shape: chain, reads: tail}}
clients: {count: 1, timeout: 15ms, retries: false}
network: {latency: 1ms}
disk: {sync: 1ms}
time: {run: 2s, recover: 0s}
limits: {events: 1000}
steps:
  - {wait: 1s}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: read x, client: c1, result: 1}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
