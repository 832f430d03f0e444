# Without faults, consumers see every record once and in order.
sim: 1
scenario: quiet_log
about: >-
  There are three brokers and two partitions. Producers send records, and followers fetch them from
  the leader. See Raptis, Distributed Systems for Practitioners, section on Kafka.
nodes: {count: 3, run: kafka, settings: {partitions: 2}}
clients: {count: 3, timeout: 1s}
workload: {kind: log, rate: 20/s, keys: 2}
time: {run: 10s, recover: 2s}
check:
  - kafka
  - invariants
expect: pass
seeds: 1..5
