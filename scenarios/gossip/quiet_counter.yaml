# Three nodes update a counter independently and soon converge on the same sum.
sim: 1
scenario: quiet_counter
nodes: {count: 3, run: gossip}
clients: {count: 3, timeout: 1s}
workload: {kind: counter, rate: 5/s, final_reads: all}
time: {run: 3s, recover: 4s}
check:
  - counter: {model: eventual}
  - invariants
expect: pass
seeds: 1..10
