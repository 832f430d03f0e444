# The regions and the load of five_zones.yaml, with Multi-Paxos. The seed decides where its leader
# is.
sim: 1
scenario: five_zones_multi_paxos
nodes:
  count: 5
  run: paxos
  zones: [virginia, california, oregon, ireland, japan]
  settings: {round_timeout: 500ms, leader_timeout: 1s..2s}
clients: {count: 5, timeout: 5s, zones: [virginia, california, oregon, ireland, japan]}
network:
  between_zones:
    - {zones: [virginia, california], latency: 40ms}
    - {zones: [virginia, oregon], latency: 40ms}
    - {zones: [virginia, ireland], latency: 45ms}
    - {zones: [virginia, japan], latency: 90ms}
    - {zones: [california, oregon], latency: 10ms}
    - {zones: [california, ireland], latency: 75ms}
    - {zones: [california, japan], latency: 60ms}
    - {zones: [oregon, ireland], latency: 85ms}
    - {zones: [oregon, japan], latency: 60ms}
    - {zones: [ireland, japan], latency: 135ms}
workload: {kind: register, rate: 2/s, keys: 100, mix: {write: 100%}, final_reads: none}
time: {run: 60s, recover: 2s}
check: [invariants]
expect: pass
seeds: 1..3
