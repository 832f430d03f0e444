# A replica that has missed a request gets a certificate whose three signatures are all the liar's.
sim: 1
scenario: self_signed_certificate_is_rejected
nodes: {count: 4, run: pbft}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {perform: write x = 1}
  - {wait: 20ms}
  - {isolate: n4, id: cut}
  - {perform: write x = 2}
  - {wait: 20ms}
  - {byzantine: n3, behavior: lie}
  - {drop: Transfer, from: n1, nth: all}
  - {drop: Transfer, from: n2, nth: all}
  - {end: cut}
  - {wait: 300ms}
check: [invariants]
expect: pass
seeds: 1..2
