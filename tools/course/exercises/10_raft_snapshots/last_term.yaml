# n3 receives a snapshot from a new leader, which then crashes. n3 lacks a committed entry and must not be elected.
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
  - {kill: n3, id: n3_down}
  - {wait: 1300ms}
  - {perform: write k4 = 7, client: c1, through: n1}
  - {wait: 60ms}
  - {drop: AppendEntries, from: n2, to: n1, nth: all}
  - {pause: n1, clocks: freeze, id: n1_sleeps_again}
  - {wait: 320ms}
  - {end: n1_sleeps_again}
  - {wait: 20ms}
  - {pause: n1, clocks: freeze, id: n1_sleeps_once_more}
  - {begin: write k5 = 8, client: c1, through: n2}
  - {end: n3_down}
  - {until: {sent: InstallSnapshot, from: n2}}
  - {drop: AppendEntries, from: n2, to: n3, nth: all}
  - {wait: 5ms}
  - {kill: n2}
  - {wait: 320ms}
  - {end: n1_sleeps_once_more}
  - {await: c1, result: any}
  - {wait: 1s}
  - {perform: read k4, client: c1, through: n3, result: any}
  - {perform: read k4, client: c1, through: n1, result: any}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
