# The leases of all logs expire while the NameNode is cut off. The idle servers start new logs, so
# no later write makes one of them abort.
sim: 1
scenario: namenode_outage_expires_leases
nodes: {count: 3, run: hbase}
clients: {count: 2, timeout: 5s, retries: false}
time: {run: 4s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {isolate: namenode, id: outage}
  - {wait: 1500ms}
  - {end: outage}
  - {wait: 1s}
  - {perform: write x = 2, client: c1}
check: [invariants]
expect: pass
seeds: 1..2
