# A metastable failure (Bronson et al., HotOS 2021). The database can serve 400 requests per second
# and receives 200. While it is slow, every call times out and is tried four times. Those 800
# attempts per second keep its queue growing after it has become fast again.
sim: 1
scenario: retry_storm
about: The slowdown ended at 15 s, but the retries keep the database overloaded.
services:
  api:
    replicas: 2
    workers: 100
    calls:
      db: {timeout: 100ms, retries: 3}
  db:
    workers: 4
    service_time: 5ms..15ms
requests:
  page: {to: api, timeout: 1s}
workload: {arrivals: {rate: 200/s}}
time: {run: 45s, recover: 1s}
faults:
  - {at: 5s, slow_node: db, by: 10ms, for: 10s}
check:
  - recovery: {within: 15s}
  - invariants
expect: {violation: recovery}
seeds: 1..5
