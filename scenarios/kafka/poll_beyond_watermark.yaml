# A consumer that reads past the high watermark sees a record whose offset is later reused.
sim: 1
scenario: poll_beyond_watermark
about: >-
  The broken variant omits the rule that consumers see only records below the high watermark. Only
  the leader has the record when it crashes.
nodes:
  count: 3
  run: kafka
  variant: poll_beyond_watermark
  settings: {partitions: 1}
clients: {count: 4, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {wait: 200ms}
  - {drop: Fetched, from: n1, to: n2, nth: all}
  - {drop: Fetched, from: n1, to: n3, nth: all}
  - {begin: send x 2, client: c1, through: n1}
  - {until: {failpoint: appended, node: n1}}
  - {perform: poll x, client: c2, through: n1, result: any}
  - {crash: n1}
  - {perform: send x 3, client: c3}
  - {perform: poll x, client: c4, result: any}
check:
  - kafka
expect: {violation: kafka}
seeds: 1..10
