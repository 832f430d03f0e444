# Read uncommitted allows a dirty read of a value that its writer replaces before committing.
sim: 1
scenario: dirty_read
about: >-
  Reads take no locks. c1 writes 50 and then 70 in one transaction, and c2 reads 50. See Raptis,
  Distributed Systems for Practitioners, on dirty reads.
nodes: {count: 1, run: isolation, settings: {isolation: read_uncommitted}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [write x = 100]}
  - {hold: Write, from: c1, nth: 2, id: late}
  - {begin: [write x = 50, write x = 70], client: c1}
  - {until: {held: Write, from: c1}}
  - {perform: [read x], client: c2, result: [50]}
  - {end: late}
  - {await: c1}
check:
  - read-committed
expect: {violation: read-committed}
seeds: 1..10
