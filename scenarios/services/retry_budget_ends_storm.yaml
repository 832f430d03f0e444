# The same slowdown as in retry_storm.yaml. A retry budget limits the load on the database to 220
# attempts per second, so its queue drains.
sim: 1
scenario: retry_budget_ends_storm
services:
  api:
    replicas: 2
    workers: 100
    calls:
      db: {timeout: 100ms, retries: 3, retry_budget: {ratio: 10%}}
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
  - amplification: {message: Call, at: db, at_most: 1.1}
  - invariants
expect: pass
seeds: 1..5
