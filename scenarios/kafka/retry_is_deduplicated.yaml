# A record that an idempotent producer retries on a new leader is appended only once.
sim: 1
scenario: retry_is_deduplicated
about: >-
  The first acknowledgment is lost. Producer state is stored in the log, so the next leader has it
  too. See Raptis, Distributed Systems for Practitioners, section on Kafka.
nodes: {count: 3, run: kafka, settings: {partitions: 1}}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {drop: Produced, to: c1, nth: 1}
  - {begin: send x 1, client: c1}
  - {until: {sent: Produced, to: c1}}
  - {crash: n1}
  - {await: c1}
  - {perform: poll x, client: c2, result: any}
check:
  - kafka
  - invariants
expect: pass
seeds: 1..10
