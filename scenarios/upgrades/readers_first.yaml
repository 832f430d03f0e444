# A change of type is safe if the consumers are upgraded before the producers.
sim: 1
scenario: readers_first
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
  - {at: 1s, shutdown: consumer.all, one_by_one: 1s, restart_as: reads_both, for: 100ms}
  - {at: 3s, shutdown: producer.all, one_by_one: 1s, restart_as: writes_text, for: 100ms}
expect: pass
seeds: 1..5
