sim: 1
nodes: {count: 3, run: raft}
faults:
  - {at: 1s, hold: AppendEntry, from: leader, for: 1s}
  - {at: 1s, drop: RequestVote, from: c9}
  - {at: 1s, drop: RequestVote, nth: first}
  - {every: 1s, random: [drop, crash]}
  - {at_failpoint: vote_stored, crash: n1}
