# A leader ignores the completion of a sync that it started in an earlier term.
sim: 1
scenario: stale_sync_is_ignored
about: >-
  n1 is the leader and is isolated, and its disk takes three seconds to sync three entries. Another
  leader removes them. n1 becomes leader again and appends an entry whose sync takes even longer.
  Then the old sync completes. Counting it would commit an entry that only n3 has on disk.
nodes: {count: 3, run: raft}
clients: {count: 4, timeout: 2s, retries: false}
override:
  n1/random/election_timeout/1: 10ms
  n3/random/election_timeout/1: 60s
  n1/disk/sync/4/delay: 50ms  # sync of the first write
  n1/disk/sync/5/delay: 3s    # sync of the next two writes
  n1/disk/sync/9/delay: 5s    # sync of the first entry of n1's next term
workload: {kind: register}
time: {run: 20s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n1, id: cut}
  - {begin: write x = 2, client: c1, through: n1}
  - {until: {failpoint: entry_appended_unsynced, node: n1}}
  - {begin: write x = 3, client: c2, through: n1}
  - {begin: write x = 4, client: c3, through: n1}
  - {until: {role: leader, node: n2}}
  - {end: cut}
  - {until: {delivered: AppendEntriesReply, from: n1, to: n2}}
  - {isolate: n2, id: away}
  - {until: {role: leader, node: n1}}
  - {wait: 6s}
  - {end: away}
  - {perform: read x, client: c4, through: n1, result: 1}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
