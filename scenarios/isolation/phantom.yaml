# Repeatable read allows a phantom: the second of two range reads returns an extra row.
sim: 1
scenario: phantom
about: >-
  A transaction reads the ages of all employees twice, and an employee is hired in between. The rows
  of the first read stay locked, but the new row is not among them. See Raptis, Distributed Systems
  for Practitioners, on phantom reads.
nodes: {count: 1, run: isolation, settings: {isolation: repeatable_read}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: list-append}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [append x 60]}
  - {hold: Read, from: c1, nth: 2, id: late}
  - {begin: [read x, read x], client: c1}
  - {until: {held: Read, from: c1}}
  - {perform: [append x 65], client: c2}
  - {end: late}
  - {await: c1, result: [[60], [60, 65]]}
check:
  - serializable
expect: {violation: serializable}
seeds: 1..10
