# A burst of 500 requests meets a service that can take 24. Without jitter, the rejected ones
# return together and are rejected again. With `jitter: full`, they all succeed.
sim: 1
scenario: synchronized_retries
about: The retries arrive in waves, and the service is idle between them.
services:
  api:
    workers: 4
    service_time: 5ms..15ms
    queue: {limit: 20}
requests:
  page: {retries: 5, backoff: {initial: 500ms, max: 4s, jitter: none}}
workload: {arrivals: {rate: 10/s, bursts: [{at: 1s, count: 500}]}}
time: {run: 2s, recover: 20s}
check:
  - goodput: {at_least: 99%}
  - invariants
expect: {violation: goodput}
seeds: 1..5
