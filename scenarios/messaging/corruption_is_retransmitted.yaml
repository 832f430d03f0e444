# The message is corrupted once on each of its three links. Each receiver rejects it, and it is sent
# again.
sim: 1
scenario: corruption_is_retransmitted
nodes:
  count: 1
  run: messaging
  settings: {checksum: per_hop}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {corrupt: 100%, checksum: false, field: value, link: c1>broker, id: first}
  - {corrupt: 100%, checksum: false, field: value, link: broker>n1, id: second}
  - {corrupt: 100%, checksum: false, field: value, link: n1>database, id: third}
  - {begin: add x 5}
  - {until: {delivered: Publish}}
  - {end: first}
  - {until: {delivered: Delivery}}
  - {end: second}
  - {until: {delivered: Apply}}
  - {end: third}
  - {wait: 1s}
  - {perform: read x, result: 5}
check: [invariants]
expect: pass
seeds: 1..3
