# Read committed allows a non-repeatable read: two reads of one key return different values.
sim: 1
scenario: fuzzy_read
about: >-
  The read lock is released immediately after the read, and c2 writes between the two reads. See
  Raptis, Distributed Systems for Practitioners, on fuzzy reads.
nodes: {count: 1, run: isolation, settings: {isolation: read_committed}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1]}
  - {hold: Read, from: c1, nth: 2, id: late}
  - {begin: [read x, read x], client: c1}
  - {until: {held: Read, from: c1}}
  - {perform: [write x = 2], client: c2}
  - {end: late}
  - {await: c1, result: [1, 2]}
check:
  - repeatable-read
expect: {violation: repeatable-read}
seeds: 1..10
