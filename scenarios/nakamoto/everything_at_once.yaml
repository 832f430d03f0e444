# The chains converge, and no coin is spent twice on one chain, under all faults and with an
# attacker.
sim: 1
scenario: everything_at_once
nodes: {count: 5, run: nakamoto, settings: {attacker: [none, 20%], confirmations: [1, 3]}}
clients: {count: 3, timeout: 2s}
workload: {kind: set, keys: 1, rate: 10/s}
time: {run: 12s, recover: 2s}
network: {latency: 1ms..20ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 300ms..1s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: all
expect: pass
seeds: 1..20
