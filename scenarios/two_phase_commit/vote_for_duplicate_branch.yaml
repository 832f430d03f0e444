# A participant that votes for a branch recreated by a duplicate message commits half a transaction.
sim: 1
scenario: vote_for_duplicate_branch
about: >-
  The broken variant omits the rule that a vote applies to the numbered branch that did the work.
  The branch is lost in a crash. A delayed duplicate of its first message creates a new branch,
  which is mistaken for the complete one.
nodes: {count: 3, run: two_phase_commit, variant: vote_for_duplicate_branch,
        settings: {rpc_timeout: 2s, inquiry_interval: 5s}}
clients: {count: 4, timeout: 20s}
network: {duplicate: 50%, reorder: 30%, reorder_by: 0ms..400ms}
workload: {kind: list-append, rate: 20/s, keys: 6, mix: {read: 20%, append: 80%}}
time: {run: 15s, recover: 10s}
faults:
  - {every: 20ms..200ms, random: [crash], for: 1ms..10ms, max_down: minority}
check:
  - invariant: stores-match-commits
expect: {violation: stores-match-commits}
seeds: 1..100
