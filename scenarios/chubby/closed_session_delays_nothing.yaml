# A client that closes its session does not delay writes, although it cached the file.
sim: 1
scenario: closed_session_delays_nothing
about: >-
  After the unknown outcome, the workload replaces c1, which closes its session.
nodes: {count: 3, run: chubby, settings: {session_lease: 9s}}
clients: {count: 2, timeout: 600ms}
time: {run: 3s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {drop: Done, to: c1, nth: all}
  - {perform: write y = 1, client: c1, result: info}
  - {perform: write x = 2, client: c2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..5
