# A replica syncs its versions before it returns them in an anti-entropy exchange.
sim: 1
scenario: anti_entropy_reveals_no_unsynced_dot
about: >-
  n1 requests the range of x while a new version waits for the stalled disk of n2. n2 then crashes,
  loses that version and reuses its dot. If n1 had received the lost version, two writes would have
  the same dot.
nodes:
  count: 2
  run: lww_quorum
  settings: {order: siblings, n: 2, r: 2, w: 2}
clients: {count: 2, timeout: 1s, retries: false}
time: {run: 5s, recover: 2s}
steps:
  - {wait: 100ms}
  - {stall: n2, id: busy}
  - {begin: write x = 1, client: c1, through: n2}
  - {until: {sent: SyncRanges, from: n1}}
  - {wait: 50ms}
  - {crash: n2, disk: lose-unsynced, for: 10ms}
  - {end: busy}
  - {wait: 100ms}
  - {perform: write x = 2, client: c2, through: n2}
  - {perform: read x, client: c2, through: n1, result: 2}
check:
  - invariants
expect: pass
seeds: 1..10
