# A coordinator that never forgets acknowledged commits leaks memory.
sim: 1
scenario: never_forget_commits
about: >-
  The broken variant omits the rule that the coordinator forgets a commit and logs its end after all
  writers have acknowledged it. All reads are correct, but the coordinators' memory use keeps
  growing.
nodes: {count: 3, run: two_phase_commit, variant: never_forget_commits}
clients: {count: 3, timeout: 2s}
workload: {kind: list-append, rate: 5/s}
time: {run: 3s, recover: 2s}
check:
  - invariants
expect: {violation: commits-are-forgotten}
seeds: 1..5
