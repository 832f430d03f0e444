# No process enters the critical section before it has heard from the slowest process.
sim: 1
scenario: mutex_waits_for_slowest_process
about: >-
  For each pair of neighbours, one direction of the link is slow for a time. A request with an
  earlier timestamp may still be in flight on that link.
nodes:
  count: 3
  run: chandy_lamport
  settings: {program: mutex, step_interval: 1ms..10ms}
network: {latency: 1ms..5ms, fifo: true}
time: {run: 4s, recover: 3s}
faults:
  - {at: 200ms, slow: 100ms..200ms, link: n2>n1, for: 1s}
  - {at: 1400ms, slow: 100ms..200ms, link: n3>n2, for: 1s}
  - {at: 2600ms, slow: 100ms..200ms, link: n1>n3, for: 1s}
expect: pass
seeds: 1..10
