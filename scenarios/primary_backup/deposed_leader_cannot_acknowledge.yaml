# With synchronous replication, a deposed leader that resumes cannot acknowledge any write.
sim: 1
scenario: deposed_leader_cannot_acknowledge
about: >-
  There are two leaders for a while. Every write needs acknowledgments from all backups, and no
  backup acknowledges the old leader. See Raptis, Distributed Systems for Practitioners, on failover
  after a false suspicion.
nodes: {count: 3, run: primary_backup}
clients: {count: 3, timeout: 1s}
time: {run: 20s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {pause: n1, clocks: run, id: collects_garbage}
  - {drop: Copy, to: n1, nth: all}
  - {until: {role: leader, node: n2}}
  - {perform: write x = 2, client: c2, through: n2}
  - {drop: Alive, from: n1, nth: all}
  - {end: collects_garbage}
  - {perform: write x = 3, client: c1, through: n1, result: info}
  - {perform: read x, client: c3, through: n2, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
