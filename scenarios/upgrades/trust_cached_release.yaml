# After a server's rollback, a caller still uses the release that it negotiated before.
sim: 1
scenario: trust_cached_release
nodes:
  - ids: [n1]
    run: upgrades
    variant: trust_cached_release
    settings:
      encoding: json
      unknown_fields: reject
      release: 2.0.0
      schema: int64 id; optional string discount [since = 2.0.0]
    versions:
      v1: {settings: {release: 1.0.0, schema: int64 id}}
  - {count: 1, run: upgrades.caller}
clients: {count: 1}
time: {run: 2s, recover: 0s}
steps:
  - {perform: write x = 1}
  - {shutdown: n1, restart_as: v1, for: 10ms}
  - {wait: 20ms}
  - {perform: write x = 2, result: any}
expect: {violation: messages-decode}
seeds: 1..5
