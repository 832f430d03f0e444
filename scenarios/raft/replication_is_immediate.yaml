# A leader replicates a client request immediately instead of waiting for the next heartbeat.
sim: 1
scenario: replication_is_immediate
about: >-
  An idle leader sends a heartbeat every five seconds, and the client timeout is one second. With
  two servers, a commit needs both the leader's disk and the follower's disk.
nodes: {count: 2, run: raft, settings: {heartbeat: 5s, election_timeout: 11s..20s}}
clients: {count: 2, timeout: 1s}
time: {run: 120s, recover: 0s}
steps:
  - {until: {role: leader}}
  - {wait: 1s}
  - {perform: write x = 1, client: c1}
  - {wait: 1s}
  - {perform: read x, client: c2, result: 1}
  - {wait: 1s}
  - {perform: write x = 2, client: c1}
  - {perform: write x = 3, client: c1}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
