# n2 stores an entry that is never committed, and misses a whole term. It is repaired, and then becomes leader.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 300ms}
workload: {kind: register, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {pause: n4, clocks: freeze, id: n4_sleeps}
  - {pause: n5, clocks: freeze, id: n5_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {end: n4_sleeps}
  - {end: n5_sleeps}
  - {wait: 100ms}
  - {drop: AppendEntries, from: n1, to: n3, nth: all}
  - {drop: AppendEntries, from: n1, to: n4, nth: all}
  - {drop: AppendEntries, from: n1, to: n5, nth: all}
  - {pause: n4, clocks: freeze, id: n4_sleeps_again}
  - {pause: n5, clocks: freeze, id: n5_sleeps_again}
  - {begin: write y = 1, client: c1, through: n1}
  - {wait: 60ms}
  - {crash: n1}
  - {isolate: n2, id: cut}
  - {pause: n2, clocks: freeze, id: n2_sleeps_again}
  - {wait: 260ms}
  - {end: n4_sleeps_again}
  - {end: n5_sleeps_again}
  # n3 is elected and commits another entry at that index.
  - {wait: 100ms}
  - {perform: write x = 2, client: c2, through: n3}
  - {wait: 100ms}
  # n4 is elected, and finds that the log of n2 is as long as its own.
  - {pause: n3, clocks: freeze, id: n3_sleeps_once_more}
  - {pause: n5, clocks: freeze, id: n5_sleeps_once_more}
  - {wait: 320ms}
  - {end: n3_sleeps_once_more}
  - {end: n5_sleeps_once_more}
  - {wait: 100ms}
  - {end: cut}
  - {end: n2_sleeps_again}
  - {wait: 200ms}
  - {perform: write z = 3, client: c2, through: n4}
  - {wait: 200ms}
  # n2 is elected.
  - {pause: n3, clocks: freeze, id: n3_sleeps_at_last}
  - {pause: n4, clocks: freeze, id: n4_sleeps_at_last}
  - {pause: n5, clocks: freeze, id: n5_sleeps_at_last}
  - {wait: 320ms}
  - {end: n3_sleeps_at_last}
  - {end: n4_sleeps_at_last}
  - {end: n5_sleeps_at_last}
  - {wait: 100ms}
  - {perform: read x, client: c2, through: n2, result: 2}
check:
  - linearizable
seeds: 1..2
