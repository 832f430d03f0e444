# If a leader skips an unresponsive backup, that backup can become leader without the last write.
sim: 1
scenario: skip_unresponsive_backup
about: >-
  The broken variant omits the rule that a leader waits for a backup until a view without that
  backup exists. The view service has not received the request to remove n3, and n3 is the only
  surviving server.
nodes: {count: 3, run: primary_backup, variant: skip_unresponsive_backup}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n3, id: cut}
  - {drop: Propose, from: n1, nth: all}
  - {perform: write x = 2, client: c1, through: n1}
  - {crash: n1}
  - {crash: n2}
  - {end: cut}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - linearizable
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
