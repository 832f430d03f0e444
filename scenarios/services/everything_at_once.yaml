# Every mechanism keeps to its policy under faults of all machines and the network.
sim: 1
scenario: everything_at_once
services:
  web:
    replicas: 3
    zones: [a, b, c]
    workers: 4
    queue: {limit: 10, order: lifo, max_wait: 200ms}
    quotas: {page: {rate: 40/s, concurrency: 12}}
    balancer: two_choices
    health_check: {interval: 300ms, dns_ttl: 500ms}
    calls:
      ads: {mode: parallel, classes: [page], timeout: 50ms, fallback: true, bulkhead: {limit: 2}}
      api:
        timeout: 150ms
        propagate_deadline: true
        retries: 2
        backoff: {initial: 10ms, jitter: decorrelated}
        retry_budget: {ratio: 20%, burst: 3}
        breaker: {min_calls: 5, window: 1s, open_for: 300ms, trials: 2, half_open: wait}
      mail: {mode: async, classes: [purchase], timeout: 100ms, retries: 3, backoff: on}
  api:
    replicas: 2
    zones: [a, b]
    io: nonblocking
    limit: {rate: 200/s, algorithm: sliding_log, concurrency: 20}
    cache: {ttl: 500ms, capacity: 10, coalesce: true, serve_stale: true, classes: [page]}
    balancer: hash
    calls:
      db:
        times: 2
        timeout: 40ms
        propagate_deadline: true
        retries: 1
        bulkhead: {limit: 8, hold: 200ms}
        breaker: {window: 1s, open_for: 200ms, counts: at_start, late_results: count}
  db: {replicas: 2, workers: 2, service_time: 1ms..9ms, errors: 1%, balancer: least_requests}
  ads: {service_time: 2ms}
  mail: {}
requests:
  page: {share: 80%, timeout: 300ms, propagate_deadline: true, retries: 1, retry_budget: on}
  purchase: {priority: 1, timeout: 300ms, deadline: 500ms, retries: 2, retry_on: rejection}
workload: {keys: 20, distribution: zipf, arrivals: {rate: 60/s}}
time: {run: 16s, recover: 2s}
network: {latency: 1ms..3ms, duplicate: 1%, reorder: 2%}
faults:
  - every: 300ms..1s
    random: [partition, isolate, one_way, crash, kill, pause, slow_node, clock, slow, loss]
    for: 300ms..2s
    max_down: all
check: [invariants]
expect: pass
seeds: 1..20
