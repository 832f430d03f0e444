# Replacing members preserves linearizability under any mix of faults.
sim: 1
scenario: members_are_replaced
about: >-
  Three of five servers are members. They are replaced one by one through joint consensus, during
  leader changes and all the faults that Raft tolerates.
nodes:
  count: 5
  run: raft
  settings: {members: 3, snapshot_every: 20, pre_vote: on, check_quorum: on}
clients: {count: 3, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 40%, write: 40%, cas: 20%}}
time: {run: 15s, recover: 2s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..1s
    max_down: minority
steps:
  - {wait: 1s}
  - {operator: replace, server: n1, by: n4, result: any}
  - {operator: replace, server: n2, by: n5, result: any}
  - {operator: replace, server: n3, by: n1, result: any}
  - {operator: replace, server: n4, by: n2, result: any}
  - {operator: replace, server: n5, by: n3, result: any}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..30
