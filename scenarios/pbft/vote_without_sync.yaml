# All replicas lose their votes in a power cut, and use the sequence number again.
sim: 1
scenario: vote_without_sync
nodes: {count: 4, run: pbft, variant: vote_without_sync}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {perform: write x = 1}
  - {crash: all, disk: lose-unsynced, for: 10ms}
  - {begin: write x = 2}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
