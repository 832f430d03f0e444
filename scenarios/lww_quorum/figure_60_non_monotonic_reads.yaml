# One quorum read can return an in-flight write that the next quorum read misses.
sim: 1
scenario: figure_60_non_monotonic_reads
about: >-
  The write has reached n1 and is in flight to n2 and n3. A read from n1 and another replica returns
  the new value. The next read, from n2 and n3, returns the old value. The protocol is unmodified: R
  + W > N does not imply linearizability. See Raptis, Distributed Systems for Practitioners, figure
  60.
nodes:
  count: 3
  run: lww_quorum
  settings: {read_repair: none, anti_entropy: 0s, handoff: 0s, rpc_timeout: 10s}
clients: {count: 3, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {hold: Keep, from: n1, id: under_way}
  - {begin: write x = 2, client: c1, through: n1}
  - {until: {held: Keep, nth: 2}}
  - {perform: read x, client: c2, through: n1, result: 2}
  - {hold: Fetched, from: n1, to: n2}
  - {perform: read x, client: c3, through: n2, result: 1}
  - {end: under_way}
  - {await: c1}
check:
  - invariants
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
