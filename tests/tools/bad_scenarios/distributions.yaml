sim: 1
nodes: {count: 5, run: raft}
network:
  latency: {mean: 5ms}
  reorder_by: {kind: uniform, min: 5ms, max: 1ms}
disk: {sync: {kind: lognormal, median: 5ms}}
faults:
  - {at: 1s, slow: {kind: lognormal, median: 5ms, sigma: 7}}
  - {at: 1s, slow: {kind: exponential, median: 5ms}}
  - {at: 1s, slow: {kind: constant, value: 5}}
  - {at: 1s, slow: {kind: uniform, from: 1ms, to: 2ms}}
