# The leader n1 learns of a later term from a reply. No other node can be elected, so n1 must stand again.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 1, timeout: 300ms}
workload: {kind: unique-ids, operations: 0}
time: {run: 6s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {perform: generate x, client: c1, through: n1}
  - {drop: RequestVote, from: n2, nth: all}
  - {drop: RequestVote, from: n3, nth: all}
  - {hold: AppendEntries, from: n1, nth: all, id: heartbeats}
  - {wait: 400ms}
  - {clock: n2, drift: -500000ppm}
  - {clock: n3, drift: -500000ppm}
  - {end: heartbeats}
  - {wait: 4s}
  - {perform: generate x, client: c1, through: n1}
check:
  - unique-ids
seeds: 1..2
