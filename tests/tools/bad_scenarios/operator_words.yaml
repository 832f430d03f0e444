# Operator commands with arguments that the protocol rejects.
sim: 1
nodes: {count: 3, run: raft}
steps:
  - {operator: demote, at: n9, how: gently}
  - {operator: demote, how: gentle}
  - {operator: demote, at: n1, how: gently, why: because}
  - {operator: demote, at: c1, how: gently, result: 1}
  - {operator: demote, at: n1, how: gently, result: fail, await: false}
  - {await: operator, result: info}
  - {operator: demote, at: n1, how: gently, result: {fail: no}}
