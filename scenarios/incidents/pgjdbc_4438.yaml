# A coordinator that sends a commit once and forgets it strands a prepared participant.
sim: 1
scenario: pgjdbc_4438
about: >-
  PostgreSQL JDBC driver, 2026: a connection closes while a server is being asked to commit a
  prepared transaction. The driver reports a permanent failure instead of a retryable one. The
  coordinator forgets the transaction, and the server keeps it prepared and holds its locks. Here
  the server eventually asks for the outcome. The coordinator presumes that an unknown transaction
  aborted, so one server aborts a transaction that another has committed. A coordinator must
  remember a commit until all participants acknowledge it. Reported as
  github.com/pgjdbc/pgjdbc/issues/4438.
nodes: {count: 3, run: two_phase_commit, variant: forget_before_ack}
clients: {count: 4, timeout: 1s}
workload: {kind: bank, rate: 20/s}
time: {run: 10s, recover: 4s}
faults:
  - {every: 500ms..2s, random: [crash, isolate], for: 100ms..1s, timing: triggers}
check:
  - invariants
expect: violation
seeds: 1..1000
