# An unclean leader election loses acknowledged records when no in-sync replica is available.
sim: 1
scenario: unclean_election
about: >-
  The broken variant omits the rule that only an in-sync replica may become leader. With
  unclean.leader.election.enable=true, Kafka omits this rule in order to stay available.
nodes:
  count: 3
  run: kafka
  variant: unclean_election
  settings: {partitions: 1}
clients: {count: 3, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {isolate: n2, id: cut2}
  - {isolate: n3, id: cut3}
  - {perform: send x 2, client: c1, through: n1}
  - {crash: n1}
  - {end: cut2}
  - {end: cut3}
  - {perform: send x 3, client: c2}
  - {perform: poll x, client: c3, result: any}
check:
  - kafka
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
