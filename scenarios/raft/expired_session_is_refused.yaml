# A retry whose session has expired is refused, and its outcome is unknown.
sim: 1
scenario: expired_session_is_refused
about: >-
  The reply to the write of c1 is lost. The registration of c2 expires the session of c1, and c2
  overwrites the value before the retry of c1 arrives (Ongaro's dissertation, section 6.3).
nodes:
  count: 1
  run: raft
  settings: {sessions: registered, sessions_max: 1}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {drop: ClientReply, to: c1, nth: 1}
  - {begin: write x = 2, client: c1}
  - {wait: 20ms}
  - {perform: read x, client: c2, result: 2}
  - {perform: write x = 3, client: c2}
  - {await: c1, result: info}
  - {perform: read x, client: c2, result: 3}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
