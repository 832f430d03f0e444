# Five nodes in three zones survive the loss of any one zone.
sim: 1
scenario: zone_outage
about: >-
  The zones have two, two and one nodes, so any two zones hold a majority. Zone c is far away.
  First zone a loses power, then zone b is cut off with its client, and then random zones fail.
  Clients are served whenever three nodes are healthy.
nodes: {count: 5, run: raft, zones: [a, b, c], settings: {pre_vote: on, check_quorum: on}}
clients: {count: 3, zones: [a, b, c]}
network:
  between_zones:
    - {zones: [a, b], latency: 1ms..2ms}
    - {zones: [a, c], latency: 10ms..15ms}
    - {zones: [b, c], latency: 10ms..15ms}
workload: {rate: 5/s, keys: 10, distribution: zipf}
time: {run: 16s, recover: 2s}
faults:
  - {at: 1s, crash: {zone: a}, for: 3s}
  - {at: 5s, partition: [{zone: b}, [{zone: a}, {zone: c}]], for: 3s}
  - {first: 9s, every: 2s..3s, random: [crash, pause, isolate], among: zones, for: 1s..3s}
check:
  - linearizable
  - invariants
  - available: {served_within: 2500ms}
expect: pass
seeds: 1..10
