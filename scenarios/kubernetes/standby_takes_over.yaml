# The standbys take over from crashed leaders.
sim: 1
scenario: standby_takes_over
nodes: {count: 3, run: kubernetes}
clients: {count: 1, timeout: 3s}
time: {run: 10s, recover: 1s}
steps:
  - {wait: 1500ms}  # all nodes register
  - {perform: write x = 1}
  - {operator: rollout_status, name: x}
  - {crash: controllers.leader, id: first}
  - {perform: write x = 2}
  - {operator: rollout_status, name: x}
  - {end: first}
  - {wait: 500ms}
  - {crash: scheduler.leader}
  - {perform: write x = 3}
  - {operator: rollout_status, name: x}
check: [invariants]
expect: pass
seeds: 1..5
