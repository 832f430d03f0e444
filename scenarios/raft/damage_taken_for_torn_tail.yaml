# A server that discards its log from a damaged record on elects a leader without committed writes.
sim: 1
scenario: damage_taken_for_torn_tail
about: >-
  n1 and n2 commit a write while n3 is down. A bit flips in the log of n1. The broken variant takes
  that for a torn write, forgets the write, and forms a majority with n3.
nodes: {count: 3, run: raft, variant: damage_taken_for_torn_tail}
clients: {count: 1, timeout: 2s}
time: {run: 10s, recover: 3s}
steps:
  - {crash: n3, id: lagging}
  - {perform: write x = 1}
  - {crash: n2, id: absent}
  - {wait: 100ms}  # until the messages of n2 have arrived or are lost
  - {bit_flip: n1, file: log}
  - {crash: n1, for: 10ms}
  - {end: lagging}
  - {wait: 2s}
  - {end: absent}
  - {perform: read x}
check:
  - linearizable
  - invariants
expect: {violation: leader-completeness}
seeds: 1..10
