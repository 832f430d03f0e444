# Without deduplication, a client request that the network duplicates is counted twice.
sim: 1
scenario: apply_duplicates
about: >-
  The broken variant omits the rule that each request is applied once. Duplicate gossip is harmless
  because merging is idempotent, but an increment is not idempotent.
nodes: {count: 3, run: gossip, variant: apply_duplicates}
clients: {count: 3, timeout: 1s}
network: {duplicate: 20%}
workload: {kind: counter, rate: 10/s, final_reads: all}
time: {run: 5s, recover: 4s}
check:
  - counter: {model: eventual}
expect: {violation: counter}
seeds: 1..10
