# Pages would overload the price service. Their quota leaves capacity for purchases, although the
# queue is unbounded and has no priorities.
sim: 1
scenario: pages_have_a_quota
services:
  prices:
    workers: 4
    service_time: 5ms..15ms
    quotas:
      page: {rate: 250/s}
requests:
  page: {share: 90%, timeout: 200ms}
  purchase: {share: 10%, timeout: 200ms}
workload: {arrivals: {rate: 800/s}}
time: {run: 5s, recover: 1s}
check:
  - goodput: {function: purchase, at_least: 99%, within: 100ms}
  - goodput: {function: page, at_least: 240/s}
  - invariants
expect: pass
seeds: 1..5
