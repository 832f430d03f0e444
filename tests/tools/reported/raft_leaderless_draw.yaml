# The scenario that `sim fuzz raft --seed 6001508` drew in version 0.2.0.
sim: 1
scenario: raft-fuzz
nodes:
  ids: [n1, n2, n3]
  run: raft
  settings:
    batch_max: 64
    check_quorum: off
    drift_max: 1000
    election_timeout: 100ms..200ms
    follower_reads: off
    heartbeat: 50ms
    leases: on
    members: 1
    pipeline: 4
    pre_vote: off
    replacement: one_by_one
    rpc_timeout: 50ms
    snapshot_chunk_max: 65536
    snapshot_every: 1000000000
clients: {count: 2, timeout: 1s, retries: true}
network:
  latency: 500us..1500us
  loss: 0%
  duplicate: 0%
  reorder: 0%
  reorder_by: 0s..10ms
  fifo: false
  in_flight: arrives
disk: {sync: 3ms}
workload:
  kind: register
  rate: 6/s
  keys: 20
  mix: {read: 50%, write: 25%, cas: 25%, delete: 0%}
  final_reads: one
time: {run: 8s, recover: 4s}
faults:
  - {id: f1/1, at: {delivered: "TransferLeadership", count: 1, after: 1818ms, within: 800ms}, isolate: trigger_node, for: 266ms}
  - {id: f1/2, at: {delivered: "TransferLeadership", count: 1, after: 2606ms, within: 800ms}, isolate: trigger_node, for: 100ms}
  - {id: f1/3, at: {delivered: "TransferLeadership", count: 1, after: 2906ms, within: 800ms}, pause: trigger_node, clocks: run, for: 210ms}
  - {id: f1/4, at: {delivered: "TransferLeadership", count: 1, after: 3329ms, within: 800ms}, pause: trigger_node, clocks: run, wakes: timers-first, for: 157ms}
  - {id: f1/5, at: {delivered: "TransferLeadership", count: 1, after: 3352ms, within: 800ms}, pause: trigger_node, clocks: run, for: 292ms}
  - {id: f1/6, at: {delivered: "TransferLeadership", count: 1, after: 3360800us, within: 800ms}, isolate: trigger_node, for: 177ms}
  - {id: f1/7, at: {delivered: "TransferLeadership", count: 1, after: 3503800us, within: 800ms}, isolate: trigger_node, for: 313ms}
  - {id: f1/8, at: {delivered: "TransferLeadership", count: 1, after: 3732800us, within: 800ms}, pause: trigger_node, clocks: run, wakes: messages-first, for: 303ms}
  - {id: f1/9, at: {delivered: "TransferLeadership", count: 1, after: 4323800us, within: 800ms}, isolate: trigger_node, for: 143ms}
  - {id: f1/10, at: {delivered: "TransferLeadership", count: 1, after: 4517800us, within: 800ms}, pause: trigger_node, clocks: run, for: 303ms}
  - {id: f1/11, at: {delivered: "TransferLeadership", count: 1, after: 4853800us, within: 800ms}, pause: trigger_node, clocks: run, wakes: messages-first, for: 249ms}
  - {id: f1/12, at: {delivered: "TransferLeadership", count: 1, after: 5610800us, within: 800ms}, isolate: trigger_node, for: 70ms}
  - {id: f1/13, at: {delivered: "TransferLeadership", count: 1, after: 5878800us, within: 800ms}, isolate: trigger_node, for: 294ms}
  - {id: f1/14, at: {delivered: "TransferLeadership", count: 1, after: 6216800us, within: 800ms}, pause: trigger_node, clocks: run, wakes: timers-first, for: 221ms}
  - {id: f1/15, at: {delivered: "TransferLeadership", count: 1, after: 6698800us, within: 800ms}, pause: trigger_node, clocks: run, wakes: timers-first, for: 216ms}
  - {id: f1/16, at: {delivered: "TransferLeadership", count: 1, after: 7022800us, within: 800ms}, pause: trigger_node, clocks: run, wakes: messages-first, for: 126ms}
  - {id: f1/17, at: {delivered: "TransferLeadership", count: 1, after: 7314800us, within: 800ms}, pause: trigger_node, clocks: run, wakes: messages-first, for: 238ms}
  - {id: f1/18, at: {delivered: "TransferLeadership", count: 1, after: 7589800us, within: 800ms}, isolate: trigger_node, for: 110ms}
  - {id: f1/19, at: {delivered: "TransferLeadership", count: 1, after: 7976800us, within: 800ms}, isolate: trigger_node, for: 290ms}
  - {id: f2/1a, at: {failpoint: "vote_cast_unsynced", count: 1, after: 797ms, within: 800ms}, crash: {role: follower}, disk: random, for: 11ms}
  - {id: f2/1b, at: {failpoint: "vote_cast_unsynced", count: 1, after: 797ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 6900us}
  - {id: f2/1c, at: {failpoint: "vote_cast_unsynced", count: 1, after: 797ms, within: 800ms}, one_way: {from: [n1, n3, c2], to: [n2, c1]}, for: 28ms}
  - {id: f2/2a, at: {failpoint: "vote_cast_unsynced", count: 1, after: 827ms, within: 800ms}, crash: {role: follower}, disk: random, for: 16ms}
  - {id: f2/2b, at: {failpoint: "vote_cast_unsynced", count: 1, after: 827ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 10ms}
  - {id: f2/2c, at: {failpoint: "vote_cast_unsynced", count: 1, after: 827ms, within: 800ms}, one_way: {from: [n2, n3, c1, c2], to: [n1]}, for: 12ms}
  - {id: f2/3a, at: {role: "follower", count: 1, after: 1533ms, within: 800ms}, crash: {role: follower}, disk: random, for: 27ms}
  - {id: f2/3b, at: {role: "follower", count: 1, after: 1533ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 18ms}
  - {id: f2/3c, at: {role: "follower", count: 1, after: 1533ms, within: 800ms}, one_way: {from: [n1, n2, c1, c2], to: [n3]}, for: 17ms}
  - {id: f2/4a, at: {failpoint: "vote_cast_unsynced", count: 1, after: 1879ms, within: 800ms}, crash: {role: follower}, disk: random, for: 24ms}
  - {id: f2/4b, at: {failpoint: "vote_cast_unsynced", count: 1, after: 1879ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 9ms}
  - {id: f2/4c, at: {failpoint: "vote_cast_unsynced", count: 1, after: 1879ms, within: 800ms}, one_way: {from: [n2, n3], to: [n1, c1, c2]}, for: 9200us}
  - {id: f2/5a, at: {delivered: "AppendEntriesReply", count: 1, after: 2136ms, within: 800ms}, crash: {role: follower}, disk: random, for: 29ms}
  - {id: f2/5b, at: {delivered: "AppendEntriesReply", count: 1, after: 2136ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 22ms}
  - {id: f2/5c, at: {delivered: "AppendEntriesReply", count: 1, after: 2136ms, within: 800ms}, one_way: {from: [n1, n2, c1, c2], to: [n3]}, for: 12ms}
  - {id: f2/6a, at: {delivered: "ClientReply", count: 1, after: 2913ms, within: 800ms}, crash: {role: follower}, disk: random, for: 28ms}
  - {id: f2/6b, at: {delivered: "ClientReply", count: 1, after: 2913ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 25ms}
  - {id: f2/6c, at: {delivered: "ClientReply", count: 1, after: 2913ms, within: 800ms}, one_way: {from: [n2, n3, c2], to: [n1, c1]}, for: 14ms}
  - {id: f2/7a, at: {role: "leader", count: 1, after: 3561ms, within: 800ms}, crash: {role: follower}, disk: random, for: 18ms}
  - {id: f2/7b, at: {role: "leader", count: 1, after: 3561ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 22ms}
  - {id: f2/7c, at: {role: "leader", count: 1, after: 3561ms, within: 800ms}, one_way: {from: [n1, n3, c1], to: [n2, c2]}, for: 10ms}
  - {id: f2/8a, at: {failpoint: "entry_appended_unsynced", count: 1, after: 3598ms, within: 800ms}, crash: {role: follower}, disk: random, for: 18ms}
  - {id: f2/8b, at: {failpoint: "entry_appended_unsynced", count: 1, after: 3598ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 9200us}
  - {id: f2/8c, at: {failpoint: "entry_appended_unsynced", count: 1, after: 3598ms, within: 800ms}, one_way: {from: [n1, n3, c1], to: [n2, c2]}, for: 11ms}
  - {id: f2/9a, at: {sent: "AppendEntriesReply", count: 1, after: 4207ms, within: 800ms}, crash: {role: follower}, disk: random, for: 7600us}
  - {id: f2/9b, at: {sent: "AppendEntriesReply", count: 1, after: 4207ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 19ms}
  - {id: f2/9c, at: {sent: "AppendEntriesReply", count: 1, after: 4207ms, within: 800ms}, one_way: {from: [n1, n3, c1], to: [n2, c2]}, for: 16ms}
  - {id: f2/10a, at: {role: "candidate", count: 1, after: 4736ms, within: 800ms}, crash: {role: follower}, disk: random, for: 7700us}
  - {id: f2/10b, at: {role: "candidate", count: 1, after: 4736ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 19ms}
  - {id: f2/10c, at: {role: "candidate", count: 1, after: 4736ms, within: 800ms}, one_way: {from: [n1, n3, c1, c2], to: [n2]}, for: 27ms}
  - {id: f2/11a, at: {failpoint: "entry_appended_unsynced", count: 1, after: 4768ms, within: 800ms}, crash: {role: follower}, disk: random, for: 12ms}
  - {id: f2/11b, at: {failpoint: "entry_appended_unsynced", count: 1, after: 4768ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 29ms}
  - {id: f2/11c, at: {failpoint: "entry_appended_unsynced", count: 1, after: 4768ms, within: 800ms}, one_way: {from: [n2, n3, c2], to: [n1, c1]}, for: 12ms}
  - {id: f2/12a, at: {delivered: "AppendEntriesReply", count: 1, after: 5153ms, within: 800ms}, crash: {role: follower}, disk: random, for: 25ms}
  - {id: f2/12b, at: {delivered: "AppendEntriesReply", count: 1, after: 5153ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 26ms}
  - {id: f2/12c, at: {delivered: "AppendEntriesReply", count: 1, after: 5153ms, within: 800ms}, one_way: {from: [n2, n3, c1, c2], to: [n1]}, for: 14ms}
  - {id: f2/13a, at: {delivered: "AppendEntries", count: 1, after: 5345ms, within: 800ms}, crash: {role: follower}, disk: random, for: 7200us}
  - {id: f2/13b, at: {delivered: "AppendEntries", count: 1, after: 5345ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 29ms}
  - {id: f2/13c, at: {delivered: "AppendEntries", count: 1, after: 5345ms, within: 800ms}, one_way: {from: [n1, n2, c1, c2], to: [n3]}, for: 7800us}
  - {id: f2/14a, at: {failpoint: "committed_before_reply", count: 1, after: 5698ms, within: 800ms}, crash: {role: follower}, disk: random, for: 18ms}
  - {id: f2/14b, at: {failpoint: "committed_before_reply", count: 1, after: 5698ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 15ms}
  - {id: f2/14c, at: {failpoint: "committed_before_reply", count: 1, after: 5698ms, within: 800ms}, one_way: {from: [n2, n3, c1, c2], to: [n1]}, for: 8700us}
  - {id: f2/15a, at: {role: "leader", count: 1, after: 6491ms, within: 800ms}, crash: {role: follower}, disk: random, for: 31ms}
  - {id: f2/15b, at: {role: "leader", count: 1, after: 6491ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 22ms}
  - {id: f2/15c, at: {role: "leader", count: 1, after: 6491ms, within: 800ms}, one_way: {from: [n2, n3, c1], to: [n1, c2]}, for: 27ms}
  - {id: f2/16a, at: {sent: "RequestVote", count: 1, after: 6925ms, within: 800ms}, crash: {role: follower}, disk: random, for: 30ms}
  - {id: f2/16b, at: {sent: "RequestVote", count: 1, after: 6925ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 22ms}
  - {id: f2/16c, at: {sent: "RequestVote", count: 1, after: 6925ms, within: 800ms}, one_way: {from: [n1, n2, c1, c2], to: [n3]}, for: 30ms}
  - {id: f2/17a, at: {failpoint: "committed_before_reply", count: 1, after: 6944ms, within: 800ms}, crash: {role: follower}, disk: random, for: 27ms}
  - {id: f2/17b, at: {failpoint: "committed_before_reply", count: 1, after: 6944ms, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 23ms}
  - {id: f2/17c, at: {failpoint: "committed_before_reply", count: 1, after: 6944ms, within: 800ms}, one_way: {from: [n2, n3, c1, c2], to: [n1]}, for: 17ms}
  - {id: f2/18a, at: {failpoint: "leadership_offered", count: 1, after: 6945200us, within: 800ms}, crash: {role: follower}, disk: random, for: 13ms}
  - {id: f2/18b, at: {failpoint: "leadership_offered", count: 1, after: 6945200us, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 14ms}
  - {id: f2/18c, at: {failpoint: "leadership_offered", count: 1, after: 6945200us, within: 800ms}, one_way: {from: [n2, n3, c1, c2], to: [n1]}, for: 16ms}
  - {id: f2/19a, at: {failpoint: "entry_appended_unsynced", count: 1, after: 7377200us, within: 800ms}, crash: {role: follower}, disk: random, for: 21ms}
  - {id: f2/19b, at: {failpoint: "entry_appended_unsynced", count: 1, after: 7377200us, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 20ms}
  - {id: f2/19c, at: {failpoint: "entry_appended_unsynced", count: 1, after: 7377200us, within: 800ms}, one_way: {from: [n2, n3], to: [n1, c1, c2]}, for: 17ms}
  - {id: f2/20a, at: {failpoint: "entry_appended_unsynced", count: 1, after: 7763200us, within: 800ms}, crash: {role: follower}, disk: random, for: 7ms}
  - {id: f2/20b, at: {failpoint: "entry_appended_unsynced", count: 1, after: 7763200us, within: 800ms}, slow_node: {role: follower}, by: 0s..2ms, for: 23ms}
  - {id: f2/20c, at: {failpoint: "entry_appended_unsynced", count: 1, after: 7763200us, within: 800ms}, one_way: {from: [n1, n3, c1, c2], to: [n2]}, for: 28ms}
  - {id: f3/1, at: 267ms, crash: n3, disk: lose-unsynced, for: 602ms}
  - {id: f3/2, at: 270400us, crash: n3, disk: lose-unsynced, for: 915ms}
  - {id: f3/3, at: 1441400us, hold: all, from: n3, nth: all, for: 1237ms}
  - {id: f3/4, at: 2772400us, hold: all, from: n3, nth: all, for: 543ms}
  - {id: f3/5, at: 3845400us, slow: 0s..317ms, links: all, for: 917ms}
  - {id: f3/6, at: 5334400us, isolate: n3, for: 461ms}
  - {id: f3/7, at: 6056400us, crash: n3, disk: lose-unsynced, for: 761ms}
  - {id: f3/8, at: 7107400us, slow: 0s..187ms, links: all, for: 1170ms}
  - {id: f4/1a, at: {role: "leader", count: 5, after: 2497ms}, ring: [n3, n1, n2], for: 7162ms}
  - {id: f4/1b, at: {role: "leader", count: 5, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 5497ms}
  - {id: f4/2a, at: {role: "leader", count: 17, after: 2497ms}, ring: [n3, n2, n1], for: 6303ms}
  - {id: f4/2b, at: {role: "leader", count: 17, after: 2497ms}, pause: n1, clocks: run, wakes: timers-first, for: 5403ms}
  - {id: f4/3a, at: {role: "leader", count: 25, after: 2497ms}, ring: [n3, n1, n2], for: 2786ms}
  - {id: f4/3b, at: {role: "leader", count: 25, after: 2497ms}, pause: n2, clocks: run, wakes: timers-first, for: 4516ms}
  - {id: f4/4a, at: {role: "leader", count: 26, after: 2497ms}, ring: [n3, n1, n2], for: 5277ms}
  - {id: f4/4b, at: {role: "leader", count: 26, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 3085ms}
  - {id: f4/5a, at: {role: "leader", count: 42, after: 2497ms}, ring: [n3, n1, n2], for: 1608ms}
  - {id: f4/5b, at: {role: "leader", count: 42, after: 2497ms}, pause: n2, clocks: run, wakes: timers-first, for: 6687ms}
  - {id: f4/6a, at: {role: "leader", count: 52, after: 2497ms}, ring: [n3, n1, n2], for: 2354ms}
  - {id: f4/6b, at: {role: "leader", count: 52, after: 2497ms}, pause: n1, clocks: run, wakes: timers-first, for: 4303ms}
  - {id: f4/7a, at: {role: "leader", count: 56, after: 2497ms}, ring: [n3, n1, n2], for: 4507ms}
  - {id: f4/7b, at: {role: "leader", count: 56, after: 2497ms}, pause: n2, clocks: run, wakes: timers-first, for: 7639ms}
  - {id: f4/8a, at: {role: "leader", count: 72, after: 2497ms}, ring: [n3, n1, n2], for: 7822ms}
  - {id: f4/8b, at: {role: "leader", count: 72, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 3969ms}
  - {id: f4/9a, at: {role: "leader", count: 85, after: 2497ms}, ring: [n3, n1, n2], for: 3055ms}
  - {id: f4/9b, at: {role: "leader", count: 85, after: 2497ms}, pause: n1, clocks: run, wakes: timers-first, for: 7070ms}
  - {id: f4/10a, at: {role: "leader", count: 100, after: 2497ms}, ring: [n3, n1, n2], for: 2920ms}
  - {id: f4/10b, at: {role: "leader", count: 100, after: 2497ms}, pause: n2, clocks: run, wakes: timers-first, for: 1941ms}
  - {id: f4/11a, at: {role: "leader", count: 104, after: 2497ms}, ring: [n3, n2, n1], for: 4859ms}
  - {id: f4/11b, at: {role: "leader", count: 104, after: 2497ms}, pause: n1, clocks: run, wakes: timers-first, for: 7018ms}
  - {id: f4/12a, at: {role: "leader", count: 113, after: 2497ms}, ring: [n3, n2, n1], for: 4874ms}
  - {id: f4/12b, at: {role: "leader", count: 113, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 7019ms}
  - {id: f4/13a, at: {role: "leader", count: 114, after: 2497ms}, ring: [n3, n2, n1], for: 6249ms}
  - {id: f4/13b, at: {role: "leader", count: 114, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 3984ms}
  - {id: f4/14a, at: {role: "leader", count: 129, after: 2497ms}, ring: [n3, n2, n1], for: 1670ms}
  - {id: f4/14b, at: {role: "leader", count: 129, after: 2497ms}, pause: n1, clocks: run, wakes: timers-first, for: 2970ms}
  - {id: f4/15a, at: {role: "leader", count: 136, after: 2497ms}, ring: [n3, n1, n2], for: 5441ms}
  - {id: f4/15b, at: {role: "leader", count: 136, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 6855ms}
  - {id: f4/16a, at: {role: "leader", count: 149, after: 2497ms}, ring: [n3, n2, n1], for: 6289ms}
  - {id: f4/16b, at: {role: "leader", count: 149, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 7309ms}
  - {id: f4/17a, at: {role: "leader", count: 151, after: 2497ms}, ring: [n3, n1, n2], for: 5216ms}
  - {id: f4/17b, at: {role: "leader", count: 151, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 7815ms}
  - {id: f4/18a, at: {role: "leader", count: 157, after: 2497ms}, ring: [n3, n1, n2], for: 6017ms}
  - {id: f4/18b, at: {role: "leader", count: 157, after: 2497ms}, pause: n1, clocks: run, wakes: timers-first, for: 3497ms}
  - {id: f4/19a, at: {role: "leader", count: 168, after: 2497ms}, ring: [n3, n2, n1], for: 4190ms}
  - {id: f4/19b, at: {role: "leader", count: 168, after: 2497ms}, pause: n2, clocks: run, wakes: timers-first, for: 5453ms}
  - {id: f4/20a, at: {role: "leader", count: 170, after: 2497ms}, ring: [n3, n1, n2], for: 7894ms}
  - {id: f4/20b, at: {role: "leader", count: 170, after: 2497ms}, pause: n1, clocks: run, wakes: timers-first, for: 5703ms}
  - {id: f4/21a, at: {role: "leader", count: 182, after: 2497ms}, ring: [n3, n1, n2], for: 1787ms}
  - {id: f4/21b, at: {role: "leader", count: 182, after: 2497ms}, pause: n1, clocks: run, wakes: timers-first, for: 3405ms}
  - {id: f4/22a, at: {role: "leader", count: 189, after: 2497ms}, ring: [n3, n2, n1], for: 2497ms}
  - {id: f4/22b, at: {role: "leader", count: 189, after: 2497ms}, pause: n2, clocks: run, wakes: timers-first, for: 4220ms}
  - {id: f4/23a, at: {role: "leader", count: 192, after: 2497ms}, ring: [n3, n2, n1], for: 7155ms}
  - {id: f4/23b, at: {role: "leader", count: 192, after: 2497ms}, pause: n1, clocks: run, wakes: timers-first, for: 4744ms}
  - {id: f4/24a, at: {role: "leader", count: 201, after: 2497ms}, ring: [n3, n1, n2], for: 2684ms}
  - {id: f4/24b, at: {role: "leader", count: 201, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 4771ms}
  - {id: f4/25a, at: {role: "leader", count: 207, after: 2497ms}, ring: [n3, n2, n1], for: 2001ms}
  - {id: f4/25b, at: {role: "leader", count: 207, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 6826ms}
  - {id: f4/26a, at: {role: "leader", count: 215, after: 2497ms}, ring: [n3, n2, n1], for: 7817ms}
  - {id: f4/26b, at: {role: "leader", count: 215, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 4600ms}
  - {id: f4/27a, at: {role: "leader", count: 224, after: 2497ms}, ring: [n3, n1, n2], for: 5859ms}
  - {id: f4/27b, at: {role: "leader", count: 224, after: 2497ms}, pause: n2, clocks: run, wakes: timers-first, for: 7014ms}
  - {id: f4/28a, at: {role: "leader", count: 235, after: 2497ms}, ring: [n3, n1, n2], for: 2106ms}
  - {id: f4/28b, at: {role: "leader", count: 235, after: 2497ms}, pause: n2, clocks: run, wakes: timers-first, for: 5148ms}
  - {id: f4/29a, at: {role: "leader", count: 239, after: 2497ms}, ring: [n3, n2, n1], for: 3979ms}
  - {id: f4/29b, at: {role: "leader", count: 239, after: 2497ms}, pause: n2, clocks: run, wakes: timers-first, for: 7317ms}
  - {id: f4/30a, at: {role: "leader", count: 252, after: 2497ms}, ring: [n3, n2, n1], for: 7190ms}
  - {id: f4/30b, at: {role: "leader", count: 252, after: 2497ms}, pause: n3, clocks: run, wakes: timers-first, for: 6168ms}
  - {id: f5/1, at: 644ms, pause: {role: leader}, clocks: run, for: 6100us}
  - {id: f5/2, at: 1604ms, pause: {role: leader}, clocks: run, for: 5800us}
  - {id: f5/3, at: 2272ms, isolate: {role: leader}, for: 6100us}
  - {id: f5/4, at: 3614ms, isolate: {role: leader}, for: 7400us}
  - {id: f5/5, at: 4920ms, isolate: {role: leader}, for: 3ms}
  - {id: f5/6, at: 6744ms, pause: {role: leader}, clocks: run, for: 3900us}
  - {id: f5/7, at: 7370ms, crash: {role: leader}, disk: random, for: 3800us}
steps:
  - {wait: 2052ms}
  - {operator: replace, by: "n3", server: "n2", await: true, result: any}
  - {wait: 53ms}
  - {operator: add, server: "n2", await: true, result: any}
  - {wait: 5400us}
  - {operator: remove, server: "n1", await: true, result: any}
  - {wait: 50ms}
  - {operator: replace, by: "n3", server: "n1", await: true, result: any}
  - {wait: 44ms}
  - {operator: remove, server: "n3", await: true, result: any}
  - {wait: 49ms}
  - {operator: replace, by: "n2", server: "n3", await: true, result: any}
  - {wait: 59ms}
  - {operator: add, server: "n1", await: true, result: any}
  - {wait: 17ms}
  - {operator: add, server: "n1", await: true, result: any}
  - {wait: 21ms}
  - {operator: replace, by: "n2", server: "n3", await: true, result: any}
  - {wait: 66ms}
  - {operator: remove, server: "n1", await: true, result: any}
  - {wait: 7400us}
  - {operator: add, server: "n1", await: true, result: any}
  - {wait: 70ms}
  - {operator: replace, by: "n3", server: "n1", await: true, result: any}
  - {wait: 33ms}
  - {operator: replace, by: "n1", server: "n3", await: true, result: any}
  - {wait: 16ms}
  - {operator: add, server: "n3", await: true, result: any}
  - {wait: 63ms}
  - {operator: add, server: "n1", await: true, result: any}
  - {wait: 3400us}
  - {operator: add, server: "n1", await: true, result: any}
  - {wait: 12ms}
  - {operator: remove, server: "n3", await: true, result: any}
  - {wait: 32ms}
  - {operator: add, server: "n3", await: true, result: any}
  - {wait: 18ms}
  - {operator: replace, by: "n2", server: "n3", await: true, result: any}
  - {wait: 54ms}
  - {operator: remove, server: "n2", await: true, result: any}
  - {wait: 11ms}
  - {operator: add, server: "n3", await: true, result: any}
  - {wait: 14ms}
  - {operator: remove, server: "n2", await: true, result: any}
  - {wait: 9900us}
  - {operator: replace, by: "n3", server: "n1", await: true, result: any}
  - {wait: 56ms}
  - {operator: replace, by: "n2", server: "n3", await: true, result: any}
  - {wait: 36ms}
  - {operator: add, server: "n1", await: true, result: any}
  - {wait: 63ms}
  - {operator: add, server: "n2", await: true, result: any}
  - {wait: 9600us}
  - {operator: add, server: "n1", await: true, result: any}
  - {wait: 26ms}
  - {operator: remove, server: "n1", await: true, result: any}
  - {wait: 51ms}
  - {operator: add, server: "n3", await: true, result: any}
  - {wait: 27ms}
  - {operator: replace, by: "n3", server: "n1", await: true, result: any}
  - {wait: 71ms}
  - {operator: add, server: "n2", await: true, result: any}
  - {wait: 2400us}
  - {operator: replace, by: "n3", server: "n1", await: true, result: any}
  - {wait: 33ms}
  - {operator: replace, by: "n3", server: "n2", await: true, result: any}
  - {wait: 76ms}
  - {operator: replace, by: "n1", server: "n2", await: true, result: any}
  - {wait: 71ms}
  - {operator: remove, server: "n2", await: true, result: any}
  - {wait: 67ms}
  - {operator: remove, server: "n3", await: true, result: any}
  - {wait: 62ms}
  - {operator: remove, server: "n2", await: true, result: any}
  - {wait: 33ms}
  - {operator: replace, by: "n1", server: "n3", await: true, result: any}
  - {wait: 54ms}
  - {operator: add, server: "n3", await: true, result: any}
  - {wait: 56ms}
  - {operator: add, server: "n3", await: true, result: any}
  - {wait: 40ms}
  - {operator: replace, by: "n2", server: "n3", await: true, result: any}
  - {wait: 5700us}
  - {operator: add, server: "n3", await: true, result: any}
  - {wait: 66ms}
  - {operator: remove, server: "n1", await: true, result: any}
  - {wait: 38ms}
  - {operator: replace, by: "n1", server: "n3", await: true, result: any}
  - {wait: 76ms}
  - {operator: add, server: "n2", await: true, result: any}
  - {wait: 27ms}
  - {operator: add, server: "n1", await: true, result: any}
  - {wait: 3700us}
  - {operator: remove, server: "n2", await: true, result: any}
  - {wait: 78ms}
  - {operator: replace, by: "n2", server: "n1", await: true, result: any}
  - {wait: 15ms}
  - {operator: add, server: "n1", await: true, result: any}
  - {wait: 48ms}
  - {operator: add, server: "n2", await: true, result: any}
check:
  - linearizable: {per: key, budget: 300000}
  - invariants
expect: pass
seeds: 6001508..6001508
limits: {events: 1000000000, events_per_instant: 1000000, stack: 65536B}
