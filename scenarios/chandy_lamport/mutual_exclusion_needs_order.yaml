# If a reply overtakes an earlier request, two processes enter the critical section at once.
sim: 1
scenario: mutual_exclusion_needs_order
about: >-
  Lamport's mutual exclusion runs over non-FIFO channels. A later message from every process no
  longer implies that no earlier request is in flight.
nodes:
  count: 4
  run: chandy_lamport
  settings: {program: mutex, step_interval: 1ms..10ms, snapshot_every: 0s}
network: {latency: 1ms..40ms, fifo: false}
time: {run: 3s, recover: 1s}
expect: {violation: application-is-safe}
seeds: 1..5
