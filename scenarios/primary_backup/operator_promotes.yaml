# With manual failover, no write succeeds until an operator promotes a new leader.
sim: 1
scenario: operator_promotes
about: >-
  n1 crashes and stays down. After two seconds the operator promotes n3. See Raptis, Distributed
  Systems for Practitioners, section on single-master replication.
nodes: {count: 3, run: primary_backup, settings: {failover: manual, consensus: [raft, paxos]}}
clients: {count: 3, timeout: 1s}
time: {run: 30s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1}
  - {crash: n1, disk: lose-unsynced}
  - {perform: write x = 2, client: c1, result: info}
  - {operator: promote, server: n1, result: fail}
  - {wait: 2s}
  - {operator: promote, server: n3}
  - {perform: write x = 3, client: c2, through: n3}
  - {perform: read x, client: c3, through: n3, result: 3}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
