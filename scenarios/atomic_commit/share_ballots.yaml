# Two leaders that share a ballot get both a commit and an abort accepted.
sim: 1
scenario: share_ballots
about: >-
  The broken variant omits the rule that an acceptor promises each ballot only once. n1 learns of
  both votes, and n2 learns only of its own vote.
nodes: {count: 4, run: atomic_commit, variant: share_ballots, settings: {rpc_timeout: 1s}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {drop: Phase2a, from: n1, to: n2, id: vote_to_n2}
  - {drop: Phase2a, from: n1, to: n4, id: vote_to_n4}
  - {drop: Phase1b, from: n2, to: n1}
  - {drop: Phase1b, from: n3, to: n2}
  - {drop: Abort, from: n2, to: n1}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {failpoint: voted_yes, nth: 2}}
  - {crash: c1}
  - {wait: 50ms}
  - {end: vote_to_n2}
  - {end: vote_to_n4}
  - {hold: Phase2a, from: n1, id: late}
  - {until: {sent: Abort, from: n2}}
  - {end: late}
  - {wait: 1s}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..10
