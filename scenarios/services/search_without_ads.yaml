# Graceful degradation: while the ad service hangs, searches return results without ads. The
# fallback alone is not enough, because all workers would wait for ads. The bulkhead prevents that.
sim: 1
scenario: search_without_ads
services:
  search:
    workers: 10
    calls:
      ads: {mode: parallel, timeout: 200ms, fallback: true, bulkhead: {limit: 4}}
      index: {timeout: 200ms}
  ads: {workers: 4, service_time: 5ms..15ms}
  index: {workers: 4, service_time: 5ms..15ms}
requests:
  query: {timeout: 500ms}
workload: {arrivals: {rate: 100/s}}
time: {run: 10s, recover: 1s}
faults:
  - {at: 2s, pause: ads, for: 6s}
check:
  - goodput: {at_least: 100%}
  - invariants
expect: pass
seeds: 1..5
