title: Testing a replicated register
question: How few faults does it take to cause a stale read?
kind: scenario
week: 6
checks:
  - name: correct
    about: the correct register passes your scenario
    scenario: grading.yaml
    hints:
      - A run in which no request succeeds is inconclusive. Can any client reach a majority?
  - name: half quorum
    about: the scenario fails if half of the replicas count as a quorum
    scenario: grading.yaml
    variant: quorum_of_half
    points: 2
    hints:
      - The starter scenario has four operations. What happens with more?
      - 'operations: 4 limits the number of operations. Without it, clients continue until the time is up.'
  - name: no query phase
    about: the scenario fails if a writer does not query the replicas before writing
    scenario: grading.yaml
    variant: write_without_read
    points: 2
    hints:
      - A writer that counts only its own writes is missing information. Which writes does it not know about?
      - 'clients: {count: 4}'
  - name: older over newer
    about: the scenario fails if a replica lets an older value overwrite a newer value
    scenario: grading.yaml
    variant: older_replaces_newer
    points: 2
    hints:
      - A message that was sent first must arrive last. What causes messages to be reordered?
      - 'network: {latency: 1ms..50ms}'
  - name: no write back
    about: the scenario fails if a read does not write back the value it found
    scenario: grading.yaml
    variant: read_without_write_back
    points: 2
    hints:
      - A write is in progress and has reached one replica. One client reads, and then another client reads.
      - The longer a write is in progress, the more likely a concurrent read is. How many clients are reading?
  - name: no sync
    about: the scenario fails if a replica acknowledges a value before it is on disk
    scenario: grading.yaml
    variant: update_without_sync
    points: 2
    hints:
      - When do the contents of the disk matter?
      - 'faults: [{every: 200ms..1s, random: [crash], for: 10ms..500ms}]'
