# With a stable leader, a command takes one round trip, and an idle cluster sends only heartbeats.
sim: 1
scenario: one_round_trip_per_command
about: >-
  Message delivery and disk syncs take 1 ms each. The client timeout and the event limit are set to
  the expected cost of the protocol, so extra delays or messages fail the run.
nodes: {count: 3, run: paxos}
clients: {count: 1, timeout: 6ms, retries: false}
network: {latency: 1ms}
disk: {sync: 1ms}
time: {run: 3s, recover: 0s}
limits: {events: 1000}
override: {n1/random/leader_timeout/1: 100ms}
steps:
  - {wait: 2s}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: read x, client: c1, through: n1, result: 1}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
