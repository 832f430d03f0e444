# A new leader that serves reads before committing in its own term can miss committed writes.
sim: 1
scenario: read_before_own_commit
about: >-
  The broken variant omits the rule that a leader commits an entry of its own term before it serves
  reads (Ongaro's dissertation, section 6.4, step 1). Leaders crash after they have committed a
  write and notified only the client. The next leader has the entry, but its disk is slow.
nodes: {count: 3, run: raft, variant: read_before_own_commit}
clients: {count: 5, timeout: 1s}
disk: {sync: 1ms..20ms}
workload: {kind: register, rate: 40/s, keys: 1, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 20s, recover: 2s}
faults:
  - {every: 300ms..1s, random: [crash], for: 100ms..300ms, max_down: minority}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..100
