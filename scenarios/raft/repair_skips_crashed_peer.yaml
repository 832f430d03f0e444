# A server with a damaged log fetches entries from the next peer if one does not respond.
sim: 1
scenario: repair_skips_crashed_peer
about: >-
  n1 cannot campaign until its log is repaired, and does not vote for n3, which lacks the last
  writes. Its first peer, n2, is down. A leader is elected only if n1 fetches the entry from n3.
nodes: {count: 3, run: raft}
clients: {count: 1, timeout: 3s}
network: {latency: 1ms}
disk: {sync: 1ms}
override: {n1/random/election_timeout/1: 100ms}
time: {run: 5s, recover: 0s}
steps:
  - {perform: write x = 1}
  - {wait: 100ms}
  # The damage is in an entry that n3 has. n1 notices it only when it restarts.
  - {bit_flip: n1, file: log}
  - {crash: n3, id: lagging}
  - {perform: write x = 2}
  - {perform: write x = 3}
  - {crash: n2}
  - {crash: n1, for: 10ms}
  - {end: lagging}
  - {perform: read x, result: 3}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
