# During a rolling upgrade to a longer heartbeat interval, old nodes declare upgraded nodes dead.
sim: 1
scenario: upgrade_changes_the_heartbeat
about: >-
  Each version works on its own. Raising `suspicion` in an earlier upgrade is safe. See Raptis,
  Distributed Systems for Practitioners, section on compatibility patterns.
nodes:
  count: 3
  run: gossip
  settings: {detector: timeout, period: 1s, suspicion: 3s}
  versions:
    quiet: {settings: {period: 5s, suspicion: 15s}}
clients: {count: 0}
time: {run: 60s, recover: 0s}
faults:
  - {at: 10s, crash: all, one_by_one: 15s, restart_as: quiet, for: 100ms}
check:
  - invariant: node-declared-dead
expect: pass
seeds: 1..10
