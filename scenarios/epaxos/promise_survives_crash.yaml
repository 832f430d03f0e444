# Replica n2 promises a ballot to a recovery and loses power. It must still refuse ballot 0.
sim: 1
scenario: promise_survives_crash
nodes:
  count: 3
  run: epaxos
  settings: {recovery_timeout: 200ms..200ms, round_timeout: 1s}
clients: {count: 2, timeout: 2s, retries: false}
time: {run: 2s, recover: 2s}
steps:
  - {isolate: n1, id: cut}
  - {perform: write x = 1, client: c2, through: n2}
  - {wait: 10ms}
  - {end: cut}
  - {hold: Accept, from: n1, nth: all}
  - {begin: write x = 2, client: c1, through: n1}
  - {drop: Prepare, from: n1, nth: all}
  - {drop: Prepare, to: n1, nth: all}
  - {drop: Prepare, from: n2, nth: all}
  - {hold: Accept, from: n3, nth: all}
  - {until: {sent: Accept, from: n3}}
  - {crash: n2, disk: lose-unsynced, for: 10ms}
  - {wait: 30ms}
  - {deliver: Accept, from: n1, to: n2}
  - {deliver: Accept, from: n3, to: n2}
  - {wait: 100ms}
check: [invariants]
expect: pass
seeds: 1..5
