# Without faults, each message is delivered once and processed once.
sim: 1
scenario: quiet_queue
nodes: {count: 3, run: messaging}
workload: {kind: counter, rate: 10/s}
time: {run: 3s, recover: 1s}
check:
  - invariants
  - counter: {model: eventual}
expect: pass
seeds: 1..3
