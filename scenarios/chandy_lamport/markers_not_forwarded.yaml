# A process that records its state without sending markers leaves all other processes waiting.
sim: 1
scenario: markers_not_forwarded
about: >-
  The broken variant omits the rule that a process sends markers when it records its state. No
  snapshot ever completes.
nodes:
  count: 4
  run: chandy_lamport
  variant: markers_not_forwarded
network: {latency: 1ms..20ms, fifo: true}
time: {run: 3s, recover: 3s}
expect: {violation: snapshots-complete}
seeds: 1..3
