# A full queue drops the newest message and confirms it all the same, as Mosquitto does.
sim: 1
scenario: full_queue_drops_silently
nodes:
  count: 1
  run: messaging
  settings: {capacity: 2, overflow: drop_newest}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {crash: n1, for: 1s}
  - {perform: add x 1}
  - {perform: add x 10}
  - {perform: add x 100}
  - {wait: 1500ms}
  - {perform: read x}
check: [invariants]
expect: {violation: processed-at-least-once}
seeds: 1..3
