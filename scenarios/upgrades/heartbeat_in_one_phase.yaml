# Old servers suspect an upgraded server whose heartbeats are less frequent.
sim: 1
scenario: heartbeat_in_one_phase
about: See Raptis, Distributed Systems for Practitioners, section on compatibility patterns.
nodes:
  count: 3
  run: upgrades
  settings: {heartbeat: 1s, failure_timeout: 3s}
  versions:
    quiet: {settings: {heartbeat: 5s, failure_timeout: 15s}}
clients: {count: 0}
time: {run: 60s, recover: 0s}
faults:
  - {at: 30s, shutdown: server.all, one_by_one: 10s, restart_as: quiet, for: 100ms}
expect: {violation: heartbeats-beat-timeouts}
seeds: 1..5
