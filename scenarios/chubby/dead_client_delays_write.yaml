# A write waits until the lease of a crashed client that cached the file has expired.
sim: 1
scenario: dead_client_delays_write
about: >-
  The durations are those of Burrows 2006, section 2.8. The write takes 12 s, and reads are served
  in the meantime. A write in ZooKeeper never waits for a client (Hunt et al. 2010, section 1).
nodes: {count: 3, run: chubby, settings: {session_lease: 12s, grace_period: 45s}}
clients: {count: 3, timeout: 13s}
time: {run: 14s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {crash: c1}
  - {begin: write x = 2, client: c2}
  - {wait: 11s}
  - {perform: read x, client: c3, result: 1}
  - {await: c2, result: ok}
  - {perform: read x, client: c3, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..5
