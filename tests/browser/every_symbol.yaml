# Injects every kind of fault, so that the diagram of this run contains every symbol: see reports.mjs.
sim: 1
scenario: every_symbol
about: Every kind of message, link, machine and clock fault, in quick succession.
nodes: {count: 5, run: raft}
clients: {count: 2, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 3s, recover: 1s}
faults:
  - {at: 500ms, duplicate: 60%, links: all, for: 200ms}
  - {at: 500ms, slow: 5ms..9ms, touching: n2, for: 200ms}
  - {at: 510ms, one_way: {from: [n1], to: [n4, n5]}, for: 100ms}
  - {at: 520ms, loss: 50%, link: n1>n3, for: 150ms}
  - {at: 540ms, hold: AppendEntries, to: n2, nth: all, for: 30ms}
  - {at: 530ms, clock: n3, drift: 200ppm, step: -5s, for: 5s}
  - {at: 700ms, ring: [n1, n2, n3, n4, n5], for: 100ms}
  - {at: 720ms, pause: n4, for: 50ms, clocks: freeze}
  - {at: 850ms, partition: [[n1, n3], [n2, n4, n5]], for: 100ms}
  - {at: 860ms, isolate: c1, for: 60ms}
check: [linearizable]
