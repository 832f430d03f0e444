# After several snapshots, n1 is isolated with an entry that n2 then replaces. Later n1 is leader again.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 1, timeout: 500ms}
workload: {kind: register, operations: 100, rate: 100/s}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {wait: 1300ms}
  - {isolate: n1, id: cut}
  - {begin: write k5 = 7, client: c1, through: n1}
  - {pause: n3, clocks: freeze, id: n3_sleeps_again}
  - {wait: 320ms}
  - {end: n3_sleeps_again}
  - {await: c1, result: any}
  - {perform: write k4 = 8, client: c1, through: n2}
  - {end: cut}
  - {wait: 300ms}
  - {kill: n2}
  - {pause: n3, clocks: freeze, id: n3_sleeps_once_more}
  - {wait: 320ms}
  - {end: n3_sleeps_once_more}
  - {wait: 100ms}
  - {perform: read k4, client: c1, through: n1, result: 8}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
