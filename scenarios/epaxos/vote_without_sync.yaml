# All replicas lose their votes in a power cut, and n1 uses its first instance again.
sim: 1
scenario: vote_without_sync
nodes:
  count: 3
  run: epaxos
  variant: vote_without_sync
  settings: {recovery_timeout: 200ms..200ms}
clients: {count: 2, timeout: 2s, retries: false}
time: {run: 2s, recover: 2s}
steps:
  - {perform: write x = 1, through: n1}
  - {crash: all, disk: lose-unsynced, for: 10ms}
  - {wait: 50ms}
  - {perform: write x = 2, through: n1}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
