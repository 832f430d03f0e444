# Raising the timeout everywhere first makes a longer heartbeat interval safe.
sim: 1
scenario: heartbeat_in_two_phases
about: See Raptis, Distributed Systems for Practitioners, section on compatibility patterns.
nodes:
  count: 3
  run: upgrades
  settings: {heartbeat: 1s, failure_timeout: 3s}
  versions:
    tolerant: {settings: {failure_timeout: 15s}}
    quiet: {settings: {heartbeat: 5s, failure_timeout: 15s}}
clients: {count: 0}
time: {run: 60s, recover: 0s}
faults:
  - {at: 1s, shutdown: server.all, one_by_one: 10s, restart_as: tolerant, for: 100ms}
  - {at: 30s, shutdown: server.all, one_by_one: 10s, restart_as: quiet, for: 100ms}
expect: pass
seeds: 1..5
