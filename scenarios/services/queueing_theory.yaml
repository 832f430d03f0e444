# An M/M/1 queue: Poisson arrivals, exponential service times, one worker and no network delay. At
# half load, the latency is exponential with a mean of 20 ms, so its 99th percentile is 92.1 ms.
sim: 1
scenario: queueing_theory
services:
  queue:
    workers: 1
    service_time: {kind: exponential, mean: 10ms}
requests:
  job: {timeout: 1m}
network: {latency: 0s}
workload: {arrivals: {rate: 50/s}}
time: {run: 10m, recover: 5s}
check:
  - latency: {mean: 22ms, p99: 105ms}
  - invariants
expect: pass
