sim: 1
nodes: {count: 5, run: raft}
faults:
  - {crash: n1}
  - {at: {count: 3}, crash: n1}
  - {at: {failpoint: voted, count: 0}, crash: n1}
  - {random: [crash]}
