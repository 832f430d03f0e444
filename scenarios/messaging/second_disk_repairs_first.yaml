# A bit flips in one copy of the broker's log, and later in the other. Each restart repairs the
# corrupt copy. With `disk_copies: 1`, the broker refuses to start.
sim: 1
scenario: second_disk_repairs_first
nodes:
  count: 1
  run: messaging
  settings: {disk_copies: 2}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {crash: n1, id: outage}
  - {perform: add x 5}
  - {bit_flip: broker, file: log1}
  - {crash: broker, for: 100ms}
  - {wait: 200ms}
  - {bit_flip: broker, file: log2}
  - {crash: broker, for: 100ms}
  - {wait: 200ms}
  - {end: outage}
check: [invariants]
expect: pass
seeds: 1..3
