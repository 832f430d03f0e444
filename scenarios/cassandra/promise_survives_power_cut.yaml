# A proposal is delayed until its replicas have promised a higher ballot and lost power. They still
# refuse it.
sim: 1
scenario: promise_survives_power_cut
nodes: {count: 3, run: cassandra}
clients: {count: 2, retries: false}
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 20ms}
  - {hold: Propose, from: n1, nth: all, id: first}
  - {begin: cas x 1 -> 2, client: c1, through: n1}
  - {until: {held: Propose}}
  - {hold: Propose, from: n2, nth: all, id: second}
  - {drop: Prepare, from: n2, to: n1, nth: all}
  - {begin: cas x 1 -> 3, client: c2, through: n2}
  - {wait: 20ms}
  - {crash: n3, disk: lose-unsynced, for: 1ms}
  - {wait: 10ms}
  - {end: first}
  - {wait: 10ms}
  - {end: second}
  - {await: c1, result: any}
  - {await: c2, result: any}
check: [linearizable, invariants]
expect: pass
seeds: 1..2
