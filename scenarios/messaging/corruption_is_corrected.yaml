# Every message is corrupted, so retransmission cannot help. An error-correcting code repairs each
# of them.
sim: 1
scenario: corruption_is_corrected
nodes:
  count: 1
  run: messaging
  settings: {error_correction: on}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {corrupt: 100%, checksum: false, field: value, links: all}
  - {perform: add x 5}
  - {wait: 100ms}
  - {perform: read x, result: 5}
check: [invariants]
expect: pass
seeds: 1..3
