# The payment service is down for six seconds. The open breaker lets only one trial per second
# through, and closes after three trials have succeeded.
sim: 1
scenario: circuit_breaker
services:
  shop:
    workers: 50
    calls:
      payments:
        timeout: 100ms
        breaker: {failure_rate: 50%, min_calls: 20, window: 1s, open_for: 1s, trials: 3}
  payments: {workers: 4, service_time: 5ms..15ms}
workload: {arrivals: {rate: 100/s}}
time: {run: 14s, recover: 1s}
faults:
  - {at: 2s, crash: payments, for: 6s}
check:
  - amplification: {message: Call, at: payments, at_most: 0.05, from: 3s, to: 8s}
  - recovery: {within: 2s}
  - invariants
expect: pass
seeds: 1..5
