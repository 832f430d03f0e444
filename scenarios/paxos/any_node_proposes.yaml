# Paxos stays safe when every server proposes, although competing proposers slow it down.
sim: 1
scenario: any_node_proposes
about: >-
  There is no distinguished proposer (Paxos Made Simple, section 2.4). Each server that receives a
  request runs both phases, under the same faults as with a leader.
nodes: {count: 5, run: paxos, settings: {proposers: any}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: register, rate: 5/s, keys: 2, mix: {read: 40%, write: 40%, cas: 20%}}
time: {run: 10s, recover: 2s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..50
