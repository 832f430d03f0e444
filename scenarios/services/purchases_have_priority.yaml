# Pages overload the price service. Its queue serves purchases first and sheds pages first.
sim: 1
scenario: purchases_have_priority
services:
  prices:
    workers: 4
    service_time: 5ms..15ms
    queue: {limit: 20}
requests:
  page: {share: 90%, timeout: 200ms}
  purchase: {share: 10%, timeout: 200ms, priority: 1}
workload: {arrivals: {rate: 800/s}}
time: {run: 5s, recover: 1s}
check:
  - goodput: {function: purchase, at_least: 99%, within: 50ms}
  - goodput: {function: page, at_least: 280/s}
  - invariants
expect: pass
seeds: 1..5
