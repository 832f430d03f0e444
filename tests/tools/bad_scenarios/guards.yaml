sim: 1
nodes: {count: 3, run: raft}
faults:
  - {at: 1s, isolate: n1, for: 1s, id: cut}
guards:
  break: linearisable
  breaks: linearisable
  reached:
    - {fault: cuts, node: n1, role: leader}
    - {fault: cut, node: n7, role: leader}
    - {fault: cut, node: n1}
    - {failpoint: votes}
    - {property: election_safety}
    - {failpoint: voted, node: n1}
    - {role: leader}
    - cut
  runs: 0
