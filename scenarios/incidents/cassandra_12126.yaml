# A serial read misses an unfinished update, which a later operation completes.
sim: 1
scenario: cassandra_12126
about: >-
  Apache Cassandra, before 3.0.24, 3.11.10 and 4.0: a conditional update reached only one acceptor.
  A serial read, or an update with a false condition, then used the other two replicas and did not
  see it. A later operation found the proposal and completed it. Since the fix, these operations
  propose an empty update. Reported as issues.apache.org/jira/browse/CASSANDRA-12126.
nodes: {count: 3, run: cassandra, variant: read_without_proposal}
clients: {count: 3}
workload: {kind: register, rate: 5/s}
time: {run: 5s, recover: 1s}
faults:
  - {every: 100ms..500ms, random: [isolate, loss], for: 100ms..500ms, timing: triggers}
check:
  - invariant: serial-read-is-final
expect: {violation: serial-read-is-final}
seeds: 1..200
