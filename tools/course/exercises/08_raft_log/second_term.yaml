# n2 acknowledges entries of n1, which n3 later overwrites. n1 is elected again, and must not rely on the old acknowledgements.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none, properties: raft}}
clients: {count: 6, timeout: 200ms}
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
  # Only n2 receives five writes. Its last acknowledgement is delayed.
  - {drop: AppendEntries, from: n1, to: n3, nth: all, id: n3_misses}
  - {drop: AppendEntries, from: n1, to: n4, nth: all}
  - {drop: AppendEntries, from: n1, to: n5, nth: all}
  - {drop: RequestVote, from: n3, to: n1, nth: all}
  - {pause: n4, clocks: freeze, id: n4_sleeps_again}
  - {pause: n5, clocks: freeze, id: n5_sleeps_again}
  - {begin: write y = 1, client: c1, through: n1}
  - {begin: write y = 2, client: c2, through: n1}
  - {begin: write y = 3, client: c3, through: n1}
  - {begin: write y = 4, client: c4, through: n1}
  - {wait: 60ms}
  - {hold: all, from: n2, to: n1, nth: all, id: late}
  - {begin: write y = 5, client: c5, through: n1}
  - {wait: 60ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps_again}
  - {wait: 200ms}
  - {end: n4_sleeps_again}
  - {end: n5_sleeps_again}
  # n3 is elected and overwrites them.
  - {wait: 100ms}
  - {perform: write z = 1, client: c6, through: n3}
  - {wait: 100ms}
  - {end: n3_misses}
  # n1 is elected again. Only n3 receives its next write, and then the old acknowledgement arrives.
  - {pause: n3, clocks: freeze, id: n3_sleeps_once_more}
  - {pause: n4, clocks: freeze, id: n4_sleeps_once_more}
  - {pause: n5, clocks: freeze, id: n5_sleeps_once_more}
  - {wait: 320ms}
  - {end: n3_sleeps_once_more}
  - {end: n4_sleeps_once_more}
  - {end: n5_sleeps_once_more}
  - {wait: 20ms}
  - {begin: write x = 6, client: c6, through: n1}
  - {wait: 10ms}
  - {end: late}
  - {wait: 70ms}
  - {crash: n1}
  - {crash: n3}
  - {end: n2_sleeps_again}
  - {await: c6, result: any}
  - {wait: 1500ms}
  - {perform: read x, client: c6, through: n2, result: any}
  - {perform: read x, client: c6, through: n4, result: any}
  - {perform: read x, client: c6, through: n5, result: any}
check:
  - linearizable
seeds: 1..2
evidence: {operations: optional}  # A correct solution may refuse the reads.
