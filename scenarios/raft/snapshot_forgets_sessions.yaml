# A snapshot without the session table lets a retried write be applied twice.
sim: 1
scenario: snapshot_forgets_sessions
about: >-
  The broken variant omits the rule that a snapshot includes the response last sent to each client
  (Ongaro's dissertation, sections 5.1 and 6.3). A server that restarts from or installs the
  snapshot treats a retried command as new.
nodes: {count: 3, run: raft, variant: snapshot_forgets_sessions, settings: {snapshot_every: 5}}
clients: {count: 4, timeout: 3s}
network: {loss: 10%}
workload: {kind: register, rate: 15/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 20s, recover: 2s}
faults:
  - {every: 500ms..2s, random: [crash], for: 50ms..500ms, max_down: minority}
check:
  - invariant: state-machine-safety
expect: {violation: state-machine-safety}
seeds: 1..20
