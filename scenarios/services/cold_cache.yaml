# A metastable failure without retries. The cache absorbs most requests, so the database needs only
# a fifth of the capacity. After a restart empties the cache, every query waits past its timeout,
# and no response ever fills the cache again.
sim: 1
scenario: cold_cache
about: The restart emptied the cache, and the overloaded database cannot refill it.
services:
  api:
    workers: 4
    service_time: 100us
    io: nonblocking
    cache: {ttl: 60s}
    calls:
      db: {timeout: 100ms}
  db:
    workers: 1
    service_time: 5ms..15ms
workload:
  keys: 200
  arrivals:
    profile: [{at: 0s, rate: 20/s}, {at: 10s, rate: 500/s, ramp: true}]
time: {run: 25s, recover: 1s}
faults:
  - {at: 12s, crash: api, for: 100ms}
check:
  - goodput: {at_least: 99%, from: 10s, to: 11500ms}
  - recovery: {within: 5s}
  - invariants
expect: {violation: recovery}
seeds: 1..5
