# Three tiers at half of the database's capacity, without faults.
sim: 1
scenario: quiet_cluster
services:
  web:
    replicas: 2
    workers: 16
    service_time: 1ms..3ms
    calls:
      api: {timeout: 500ms}
  api:
    replicas: 3
    workers: 8
    service_time: {kind: lognormal, median: 2ms, sigma: 0.5}
    calls:
      db: {timeout: 100ms, retries: 1}
  db:
    workers: 4
    service_time: {kind: exponential, mean: 10ms}
requests:
  page: {to: web, timeout: 1s}
workload: {arrivals: {rate: 200/s}}
time: {run: 10s, recover: 1s}
check:
  - goodput: {at_least: 99.9%, within: 250ms}
  - latency: {p50: 30ms, p99: 100ms}
  - invariants
expect: pass
seeds: 1..5
