# A failure detector ignores a long outage and detects the second crash as quickly as the first.
sim: 1
scenario: second_crash_is_detected
nodes: {count: 3, run: gossip, settings: {detector: [timeout, phi]}}
clients: {count: 0}
time: {run: 120s, recover: 0s}
faults:
  - {at: 1s, crash: n3, for: 90s}
  - {at: 92s, crash: n3}
check:
  - invariants
expect: pass
seeds: 1..10
