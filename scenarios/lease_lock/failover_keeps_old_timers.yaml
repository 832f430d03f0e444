# A lock server that leads again and trusts its old timers grants a lock that is held.
sim: 1
scenario: failover_keeps_old_timers
about: >-
  n1 grants x to c1 and is replaced. Its timer has run out when it is elected again, but another
  leader has granted x to c2 in the meantime.
nodes: {count: 4, run: lease_lock, variant: failover_keeps_old_timers, settings: {lock_servers: 3}}
clients: {count: 2, timeout: 3s}
time: {run: 6s, recover: 0s}
override:
  n1/random/election_timeout/1: 160ms
  n2/random/election_timeout/1: 300ms
  n3/random/election_timeout/1: 60s
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {isolate: n1, id: cut_off}
  - {perform: acquire x, client: c2, result: 2}
  - {end: cut_off}
  - {wait: 150ms}
  - {crash: leader}
  - {perform: acquire x, client: c1, result: 3}
check:
  - invariants
expect: {violation: one-lease-at-a-time}
seeds: 1..5
