# An inquiry does not abort a transaction whose coordinator is still collecting votes.
sim: 1
scenario: inquiry_waits_for_coordinator
about: >-
  shard1 has voted and is in doubt for longer than its timeout, because the request to shard2 is
  delayed. The client does not retry.
nodes: {count: 9, run: sharded_store, settings: {consensus: [raft, paxos], in_doubt_timeout: 20ms}}
clients: {count: 1, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 1], client: c1, result: any}
  - {wait: 100ms}
  - {hold: shard2.Lock, for: 80ms}
  - {perform: [write x = 2, write y = 2], client: c1}
check:
  - invariants
expect: pass
seeds: 1..5
