# If suspicion never times out, a crashed node is never declared dead.
sim: 1
scenario: suspect_for_ever
about: >-
  Same steps as who_is_down_is_found. The broken variant omits the rule that a suspicion expires.
nodes: {count: 5, run: gossip, variant: suspect_for_ever}
clients: {count: 1, timeout: 1s}
workload: {kind: counter, rate: 1/s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {crash: n3}
check:
  - invariant: the-dead-are-found
expect: {violation: the-dead-are-found}
seeds: 1..10
