# If suspicion never times out, a crashed node is never declared dead.
sim: 1
scenario: no_suspicion_timeout
about: >-
  Same steps as crash_is_detected. The broken variant omits the rule that a suspicion expires.
nodes: {count: 5, run: gossip, variant: no_suspicion_timeout}
clients: {count: 1, timeout: 1s}
workload: {kind: counter, rate: 1/s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {crash: n3}
check:
  - invariant: detector-completeness
expect: {violation: detector-completeness}
seeds: 1..10
