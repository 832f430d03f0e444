# A surge offers twice the capacity. With a short queue, the service sheds the excess and still
# serves 400 requests per second in time. With `queue.limit: unlimited` it serves almost none.
sim: 1
scenario: load_shedding
services:
  api:
    workers: 4
    service_time: 5ms..15ms
    queue: {limit: 20}
requests:
  page: {timeout: 200ms}
workload:
  arrivals:
    profile: [{at: 0s, rate: 200/s}, {at: 2s, rate: 800/s}, {at: 8s, rate: 200/s}]
time: {run: 12s, recover: 1s}
check:
  - goodput: {at_least: 380/s, from: 3s, to: 8s}
  - recovery: {within: 1s}
  - invariants
expect: pass
seeds: 1..5
