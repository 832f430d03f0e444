# With acks=1, an acknowledged record is lost if the leader crashes before a follower fetches it.
sim: 1
scenario: leader_only_ack_loses_record
about: >-
  The protocol is unmodified: acks=1 permits this loss. The next leader assigns the same offset to
  another record. See Raptis, Distributed Systems for Practitioners, section on Kafka.
nodes: {count: 3, run: kafka, settings: {partitions: 1, acks: leader}}
clients: {count: 3, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {wait: 200ms}
  - {drop: Fetched, from: n1, nth: all}
  - {perform: send x 2, client: c1, through: n1}
  - {crash: n1}
  - {perform: send x 3, client: c2}
  - {wait: 200ms}
  - {perform: poll x, client: c3, result: any}
check:
  - kafka
expect: {violation: kafka}
seeds: 1..10
