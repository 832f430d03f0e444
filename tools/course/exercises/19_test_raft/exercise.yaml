title: Testing Raft
question: Which faults expose each missing rule of Raft's figure 2?
kind: scenario
week: 10
checks:
  - name: correct
    about: correct Raft passes your scenario
    scenario: grading.yaml
    hints:
      - A run in which no request succeeds is inconclusive. Is a majority available at least some of the time, and can clients reach it?
  - name: applied twice
    about: the scenario fails if a retried command is applied twice
    scenario: grading.yaml
    variant: retry_applies_twice
    points: 2
    hints:
      - Why would a client send a command twice?
      - 'network: {loss: 5%}'
  - name: any candidate
    about: the scenario fails if voters do not compare their log with the candidate's
    scenario: grading.yaml
    variant: vote_without_log_check
    points: 2
    hints:
      - A server that lacks entries must become leader. How does a server miss entries, and what then triggers an election?
      - 'faults: [{every: 200ms..1s, random: [isolate], for: 100ms..500ms}]'
  - name: too early
    about: the scenario fails if a new leader serves reads before it has committed an entry
    scenario: grading.yaml
    variant: read_before_own_commit
    points: 2
    hints:
      - The bug is exposed only between an election and the first commit. Cause more elections, and make that window longer.
      - A message latency of 2 to 10 milliseconds slows down each commit. More clients make a read within the window more likely.
  - name: second vote
    about: the scenario fails if a server sends its vote before the vote is on disk
    scenario: grading.yaml
    variant: vote_without_sync
    points: 2
    hints:
      - What makes a server lose its vote? When must that happen to have an effect?
      - A server must crash during an election and restart before the election ends. So crash servers often and briefly.
  - name: old leader
    about: the scenario fails if a leader serves reads without confirming its leadership
    scenario: grading.yaml
    variant: read_without_heartbeat
    points: 2
    hints:
      - Two servers must both believe that they are leader, and both need clients. How long does that state last?
      - '{at: 1s, isolate: leader, for: 700ms} isolates the server that is leader at that time. Clients can still reach it.'
      - A client whose write is blocked at the old leader issues no reads. Shorten the client timeout, or add clients.
  - name: old terms
    about: the scenario fails if entries from earlier terms are committed by counting replicas
    scenario: grading.yaml
    variant: commit_counts_old_terms
    points: 2
    hints:
      - This is figure 8 of the Raft paper. How many leaders must fail in a row there?
      - Isolate each new leader as soon as it is elected, ten times in a row. Make the leaders change faster than the clients can write.
      - Use five servers, a message latency of 2 to 10 milliseconds, and ten clients with short timeouts that write to the current leader.
