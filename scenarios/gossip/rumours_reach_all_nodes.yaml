# Rumour mongering alone reaches every node if nodes keep spreading a rumour for long enough.
sim: 1
scenario: rumours_reach_all_nodes
about: >-
  Like rumours_die_out, but a node spreads a change until ten peers already knew it. See Raptis,
  Distributed Systems for Practitioners, on gossip dissemination.
nodes: {count: 5, run: gossip, settings: {anti_entropy: 0s, rumor_stop_count: 10}}
clients: {count: 1, timeout: 1s}
workload: {kind: counter, rate: 5/s, final_reads: all}
time: {run: 3s, recover: 6s}
check:
  - counter: {model: eventual}
  - invariants
expect: pass
seeds: 1..10
