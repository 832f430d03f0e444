# With event sourcing on a plain log, two users register the same name.
sim: 1
scenario: username_taken_twice
about: >-
  Each application server checks the name against a view that lacks the other registration. The
  broker appends both events.
nodes:
  count: 2
  run: data_sync
  settings: {sync: event_sourcing, conditional_append: off}
clients: {count: 2, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {hold: Events, to: database, id: lag}
  - {perform: cas alice 0 -> 1, client: c1, through: n1}
  - {perform: cas alice 0 -> 2, client: c2, through: n2, result: any}
  - {end: lag}
check:
  - invariants
expect: {violation: condition-holds}
seeds: 1..3
