# News is told a few times and then no more: a node that restarts finds out by itself who is down.
sim: 1
scenario: old_news_is_told_no_more
about: >-
  n1 asks for help with n3 only because nobody has told it that n3 is dead.
nodes: {count: 3, run: gossip}
clients: {count: 0}
time: {run: 5s, recover: 0s}
steps:
  - {crash: n3}
  - {wait: 3s}
  - {crash: n1, restart_after: 1ms}
  - {until: {sent: AskPing, from: n1}}
check:
  - invariants
expect: pass
seeds: 1..10
