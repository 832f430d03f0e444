# A slow reader puts an old value into the cache after its invalidation.
sim: 1
scenario: stale_cache_fill
about: >-
  The first read misses and loads 1. Before it fills the cache, 2 is written and the key is
  invalidated. The cache then serves 1 until the next write. See Nishtala et al. 2013, section
  3.2.1.
nodes:
  count: 2
  run: data_sync
  settings: {sync: cdc, cache_fill: unchecked}
clients: {count: 2, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 50ms}
  - {hold: Fill, id: slow}
  - {perform: read x, client: c2, result: 1}
  - {perform: write x = 2, client: c1}
  - {wait: 50ms}
  - {end: slow}
  - {wait: 500ms}
  - {perform: read x, client: c1, result: any}
check:
  - invariants
expect: {violation: views-converge}
seeds: 1..3
