# n3 is down while n1 and n2 apply more entries than a log may keep. The entries that n3 lacks are discarded, so n1 must send a snapshot.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 1, timeout: 500ms}
workload: {kind: register, operations: 100, rate: 100/s}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {kill: n3, id: n3_down}
  - {until: {sent: InstallSnapshot}}
  - {end: n3_down}
  - {wait: 100ms}
  - {perform: read x, client: c1, through: n1}
check:
  - linearizable
limits: {events: 100000}
