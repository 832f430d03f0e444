# One of three zones fails. Its replicas receive a third of the requests until the health checks
# notice, and until the callers' lists of replicas expire. Raise `dns_ttl` to prolong the outage.
sim: 1
scenario: zone_failure
services:
  web:
    replicas: 3
    zones: [a, b, c]
    workers: 20
    health_check: {interval: 500ms, failures: 2, dns_ttl: 1s}
    calls:
      api: {timeout: 100ms}
  api:
    replicas: 3
    zones: [a, b, c]
    workers: 4
    service_time: 5ms..15ms
    health_check: {interval: 500ms, failures: 2}
requests:
  page: {timeout: 300ms}
network: {between_zones: 1ms..3ms}
workload: {arrivals: {rate: 200/s}}
time: {run: 15s, recover: 1s}
faults:
  - {at: 2s, crash: {zone: a}}
check:
  - recovery: {within: 3s, goodput: 99%}
  - invariants
expect: pass
seeds: 1..5
