# Ignoring broker incarnations admits a broker to the in-sync set after it has lost its log.
sim: 1
scenario: stale_broker_epoch_joins
about: >-
  The broken variant omits the rule that a broker joins the in-sync set only in the incarnation in
  which it fetched the log (KIP-903). The leader's request is delayed, and n3 restarts with an empty
  log before the request arrives.
nodes:
  - name: broker
    ids: [n1, n2, n3]
    run: kafka
    variant: stale_broker_epoch_joins
    settings: {partitions: 1}
  # One controller, so that the script knows where the broker's request arrives.
  - {name: controller, count: 1, run: kafka.controller}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {isolate: n3, id: cut}
  - {perform: send x 2, client: c1, through: n1}
  - {hold: AlterPartition, id: late}
  - {end: cut}
  - {until: {held: AlterPartition}}
  - {crash: n3, disk: lose-unsynced, id: down3}
  - {drop: Fetched, to: n3, nth: all}
  - {end: down3}
  - {wait: 100ms}
  - {crash: n1}
  - {end: late}
  - {wait: 50ms}
  - {crash: n2}
  - {until: {role: leader, node: n3}}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
