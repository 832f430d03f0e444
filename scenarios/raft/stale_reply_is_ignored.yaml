# A leader ignores a response to a request that it sent in an earlier term.
sim: 1
scenario: stale_reply_is_ignored
about: >-
  n1 is the leader, and n2 has its entries. While the response of n2 is in flight, another leader
  removes those entries. n1 becomes leader again, and the response arrives. Counting it would commit
  an entry that only two of five servers have.
nodes: {count: 5, run: raft, settings: {rpc_timeout: 15s}}
clients: {count: 4, timeout: 3s, retries: false}
workload: {kind: register}
time: {run: 30s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all, id: quiet2}
  - {drop: RequestVote, from: n3, nth: all, id: quiet3}
  - {drop: RequestVote, from: n4, nth: all, id: quiet4}
  - {drop: RequestVote, from: n5, nth: all, id: quiet5}
  - {until: {role: leader, node: n1}}
  - {perform: write x = 1, client: c1, through: n1}
  - {partition: [[n1, n2], [n3, n4, n5]], id: cut}
  - {begin: write x = 2, client: c2, through: n1}
  - {until: {delivered: AppendEntriesReply, from: n2, to: n1, nth: 2}}
  - {begin: write x = 3, client: c3, through: n1}
  - {until: {delivered: AppendEntriesReply, from: n2, to: n1, nth: 2}}
  - {hold: AppendEntriesReply, from: n2, to: n1, nth: 1, id: late}
  - {until: {held: AppendEntriesReply, from: n2, to: n1}}
  - {end: quiet3}
  - {until: {role: leader, node: n3}}
  - {hold: AppendEntries, from: n1, to: n2, id: kept2}
  - {hold: AppendEntries, from: n1, to: n5, id: kept5}
  - {end: cut}
  - {until: {delivered: AppendEntries, from: n3, to: n1, nth: 2}}
  - {isolate: n3, id: alone}
  - {until: {role: leader, node: n1}}
  - {until: {delivered: AppendEntriesReply, from: n4, to: n1, nth: 2}}
  - {end: late}
  - {wait: 50ms}
  - {crash: n1, id: down}
  - {isolate: n4, id: away}
  - {end: quiet2}
  - {end: alone}
  - {wait: 3s}
  - {perform: read x, client: c4, result: any}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
