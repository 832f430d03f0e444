# A deposed scheduler's delayed binding conflicts with its successor's.
sim: 1
scenario: deposed_scheduler_cannot_rebind
about: >-
  Leader election does not fence the old leader. The resource version does.
nodes: {count: 3, run: kubernetes, settings: {replicas: 1}}
clients: {count: 1, timeout: 3s}
time: {run: 6s, recover: 1s}
steps:
  - {crash: control2, for: 1500ms}  # control1 is elected
  - {wait: 1500ms}
  - {perform: write y = 1}  # takes the turn of n1
  - {operator: rollout_status, name: y}
  - {perform: delete y}
  - {wait: 500ms}
  - {hold: Update, from: control1, nth: all, id: late}  # its renewals, and x-0 on n2
  - {perform: write x = 1}
  - {until: {role: scheduler.standby, node: control1}}
  - {operator: rollout_status, name: x}
  - {end: late}  # control2 has bound x-0 to n1
  - {wait: 500ms}
check: [invariants]
expect: pass
seeds: 1..5
