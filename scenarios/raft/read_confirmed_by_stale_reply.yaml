# A response to a heartbeat sent before a read began does not confirm leadership for that read.
sim: 1
scenario: read_confirmed_by_stale_reply
about: >-
  The broken variant omits the rule that a heartbeat response confirms only the reads that arrived
  before the heartbeat was sent (Ongaro's dissertation, section 6.4, step 3). The responses to the
  last heartbeat of n1 are delayed. When they arrive, a new leader has written a new value.
nodes:
  count: 3
  run: raft
  variant: read_confirmed_by_stale_reply
  settings: {rpc_timeout: 10s}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all, id: quiet2}
  - {drop: RequestVote, from: n3, nth: all}
  - {perform: write x = 1, client: c1, through: n1}
  - {hold: AppendEntriesReply, to: n1, id: late}
  - {until: {held: AppendEntriesReply, from: n2, to: n1}}
  - {until: {held: AppendEntriesReply, from: n3, to: n1}}
  - {end: quiet2}
  - {hold: Vote, to: n1}
  - {hold: RequestVote, to: n1}
  - {hold: AppendEntries, to: n1}
  - {until: {role: leader, node: n2}}
  - {perform: write x = 2, client: c2, through: n2}
  - {begin: read x, client: c1, through: n1}
  - {wait: 20ms}
  - {end: late}
  - {wait: 100ms}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..20
