# Without anti-entropy, a rumour can die out before it reaches every node.
sim: 1
scenario: rumours_die_out
about: >-
  The protocol is unmodified. Rumour mongering is fast but guarantees nothing, so it needs
  anti-entropy as a backup (Demers et al. 1987, section 1.5). Anti-entropy is disabled here.
nodes: {count: 8, run: gossip, settings: {anti_entropy: 0s, rumor_stop_count: 1}}
clients: {count: 4, timeout: 1s}
workload: {kind: counter, rate: 5/s, final_reads: all}
time: {run: 3s, recover: 8s}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
