# A term learned from a leader survives a crash, so the server keeps rejecting earlier leaders.
sim: 1
scenario: learned_term_is_durable
about: >-
  n5 did not vote in the term of n2, and learned of that term from entries that it accepted from n2.
  n5 crashes. After the restart it can reach only n1, the leader of an earlier term, which has a
  different entry at that index.
nodes: {count: 5, run: raft}
clients: {count: 4, timeout: 8s}
time: {run: 30s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all, id: quiet2}
  - {drop: RequestVote, from: n3, nth: all}
  - {drop: RequestVote, from: n4, nth: all}
  - {drop: RequestVote, from: n5, nth: all}
  - {until: {role: leader, node: n1}}
  - {perform: write x = 1, client: c1}
  - {isolate: n1, id: alone}
  - {begin: write x = 2, client: c2}
  - {until: {failpoint: entry_appended_unsynced, node: n1}}
  - {drop: RequestVote, from: n2, to: n5, nth: all}
  - {end: quiet2}
  - {until: {role: leader, node: n2}}
  - {wait: 300ms}
  - {until: {role: leader, node: n2}}
  - {isolate: n4, id: away}
  - {perform: write x = 3, client: c3}
  - {crash: n5, disk: lose-unsynced, id: down}
  - {partition: [[n1, n5], [n2, n3, n4]], id: cut}
  - {end: alone}
  - {end: away}
  - {end: down}
  - {wait: 1s}
  - {end: cut}
  - {wait: 2s}
  - {perform: read x, client: c4, result: any}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..20
