# A leader that continues after a disk write error assigns one log index to two commands.
sim: 1
scenario: write_error_ignored
about: >-
  The broken variant omits the rule that a leader steps down when it cannot write its log. n1
  removes x = 2, which it has already sent to n3. Then x = 3 gets the same index and term, and n3
  mistakes it for the entry that it already has.
nodes: {count: 3, run: raft, variant: write_error_ignored}
clients: {count: 2, timeout: 3s, retries: false}
time: {run: 20s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all}
  - {drop: RequestVote, from: n3, nth: all}
  - {until: {role: leader, node: n1}}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {isolate: n2}
  - {stall: n1, id: busy}
  - {begin: write x = 2, client: c1, through: n1}
  - {until: {failpoint: entry_appended_unsynced, node: n3}}
  - {write_error: n1, id: full}
  - {end: busy}
  - {await: c1, result: any}
  - {end: full}
  - {perform: write x = 3, client: c2, through: n1}
  - {wait: 200ms}
check:
  - invariant: state-machine-safety
expect: {violation: state-machine-safety}
seeds: 1..10
