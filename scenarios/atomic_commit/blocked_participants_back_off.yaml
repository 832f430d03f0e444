# Participants that cannot reach an acceptor retry one attempt at a time, pausing between attempts.
sim: 1
scenario: blocked_participants_back_off
about: >-
  Each attempt lasts longer than the participant's timeout. The event limit is set to the expected
  number of events, so extra work fails the run.
nodes: {count: 4, run: atomic_commit, settings: {acceptors: 1, rpc_timeout: 300ms}}
clients: {count: 1, timeout: 1s, retries: false}
workload: {kind: rw-register}
time: {run: 30s, recover: 0s}
limits: {events: 1400}
steps:
  - {wait: 1s}
  - {crash: n4}
  - {perform: [write x = 1, write y = 2, write z = 3], client: c1, result: info}
check:
  - invariants
expect: pass
seeds: 1..10
