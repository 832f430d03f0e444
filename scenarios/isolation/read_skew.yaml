# Read committed allows read skew: a reader sees a mutual friendship in only one direction.
sim: 1
scenario: read_skew
about: >-
  c2 changes both friend lists between the two reads of c1. Each read on its own returns committed
  data. See Raptis, Distributed Systems for Practitioners, figure 13.
nodes: {count: 1, run: isolation, settings: {isolation: read_committed}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 1]}
  - {hold: Read, from: c1, nth: 2, id: late}
  - {begin: [read x, read y], client: c1}
  - {until: {held: Read, from: c1}}
  - {perform: [write x = 0, write y = 0], client: c2}
  - {end: late}
  - {await: c1, result: [1, 0]}
check:
  - read-atomic
expect: {violation: read-atomic}
seeds: 1..10
