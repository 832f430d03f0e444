# Without an idempotent producer, a record is appended twice when its acknowledgment is lost.
sim: 1
scenario: retry_appends_twice
about: >-
  The broken variant omits the rule that a broker remembers each producer's last sequence number.
  This corresponds to enable.idempotence=false. See Raptis, Distributed Systems for Practitioners,
  section on Kafka.
nodes:
  count: 3
  run: kafka
  variant: retry_appends_twice
  settings: {partitions: 1}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {drop: Produced, to: c1, nth: 1}
  - {perform: send x 1, client: c1}
  - {perform: poll x, client: c2, result: any}
check:
  - kafka
expect: {violation: kafka}
seeds: 1..10
