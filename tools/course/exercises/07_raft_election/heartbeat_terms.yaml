# The heartbeats of the leader n1 are delayed, and n2 is elected. Each then receives a heartbeat of the other term.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 1, timeout: 300ms}
workload: {kind: unique-ids, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {perform: generate x, client: c1, through: n1}
  - {hold: AppendEntries, from: n1, nth: all, id: old_heartbeats}
  - {drop: RequestVote, to: n1, nth: all}
  - {drop: RequestVote, from: n3, nth: all}
  - {clock: n3, drift: -500000ppm}
  - {wait: 1s}
  - {perform: generate x, client: c1, through: n1, result: fail}
  - {perform: generate x, client: c1, through: n2}
  - {end: old_heartbeats}
  - {wait: 10ms}
  - {perform: generate x, client: c1, through: n2}
check:
  - unique-ids
seeds: 1..2
