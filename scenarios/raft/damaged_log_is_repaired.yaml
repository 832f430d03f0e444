# A server with a damaged log votes for no candidate that lacks its lost entries, and is repaired.
sim: 1
scenario: damaged_log_is_repaired
about: >-
  n1 and n2 commit a write while n3 is down. A bit flips in the log of n1. n1 and n3 elect no
  leader. When n2 returns, n1 fetches the damaged entry from it.
nodes: {count: 3, run: raft}
clients: {count: 1, timeout: 2s}
time: {run: 10s, recover: 3s}
steps:
  - {crash: n3, id: lagging}
  - {perform: write x = 1}
  - {crash: n2, id: absent}
  - {bit_flip: n1, file: log}
  - {crash: n1, for: 10ms}
  - {end: lagging}
  - {wait: 2s}
  - {end: absent}
  - {perform: read x}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
