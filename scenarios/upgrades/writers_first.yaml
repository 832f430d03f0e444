# A change of type breaks the consumers if the producers are upgraded first.
sim: 1
scenario: writers_first
about: >-
  The consumers of the new version read both types. See Raptis, Distributed Systems for
  Practitioners, section on compatibility patterns.
nodes:
  - name: consumer
    count: 2
    run: upgrades
    settings: {encoding: json, schema: int32 amount}
    versions:
      reads_both:
        settings:
          schema: optional string amount_text [means = amount]; optional int32 amount [read_only]
      writes_text:
        settings:
          schema: string amount_text [means = amount]
  - {count: 2, run: upgrades.producer}
workload: {kind: register, rate: 20/s}
time: {run: 5s, recover: 1s}
faults:
  - {at: 1s, shutdown: producer.all, one_by_one: 1s, restart_as: writes_text, for: 100ms}
  - {at: 3s, shutdown: consumer.all, one_by_one: 1s, restart_as: reads_both, for: 100ms}
expect: {violation: stored-records-decode}
seeds: 1..5
