# A server that restarts before its own removal is committed must still start elections.
sim: 1
scenario: restarted_server_completes_its_removal
about: >-
  n2 joins, becomes leader, logs its own removal, and restarts before n1 has that entry. n1 needs
  the vote of n2 and has the shorter log, so only n2 can be elected. The restart has reset its
  commit index to a time when it was not a member yet.
nodes:
  count: 2
  run: raft
  settings: {members: 1}
time: {run: 30s, recover: 10s}
steps:
  - {perform: write x = 1}
  - {operator: add, server: n2}
  - {operator: transfer, to: n2}
  - {wait: 500ms}
  - {drop: AppendEntries, from: n2, nth: all, id: mute}
  - {operator: remove, server: n2, await: false}
  - {wait: 90ms}
  - {crash: n2, for: 10ms}
  - {wait: 20ms}
  - {end: mute}
  - {await: operator, result: any}
  - {perform: read x, result: 1}
check:
  - invariants
expect: pass
seeds: 1..10
