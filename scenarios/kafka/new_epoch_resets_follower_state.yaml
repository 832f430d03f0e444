# A broker that becomes leader again discards the follower positions from its earlier epoch.
sim: 1
scenario: new_epoch_resets_follower_state
about: >-
  n3 had the second record and truncated it while n2 was leader. n3 never fetches the new record at
  that offset.
nodes: {count: 3, run: kafka, settings: {partitions: 1}}
clients: {count: 2, timeout: 1s, retries: false}
time: {run: 10s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {drop: Fetched, from: n1, to: n2, nth: all}
  - {begin: send x 2, client: c1, through: n1}
  - {wait: 50ms}
  - {pause: n1, id: away}
  - {until: {role: leader, node: n2}}
  - {end: away}
  - {wait: 1s}
  - {drop: Fetch, from: n3, to: n1, nth: all}
  - {drop: AlterPartition, from: n1, nth: all}
  - {crash: n2}
  - {until: {role: leader, node: n1}}
  - {perform: send x 3, client: c2, through: n1, result: info}
check:
  - invariants
expect: pass
seeds: 1..10
