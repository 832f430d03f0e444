title: Which rule was missing? Raft
question: Which rule in figure 2 of the Raft paper would have prevented this failure?
kind: rule
week: 9
checks:
  - name: monday
    about: a leader from an earlier term served a read
    scenario: monday.yaml
    hints:
      - n2 did not know that there was a new leader. What could it have checked before replying?
  - name: tuesday
    about: one term had two leaders
    scenario: tuesday.yaml
    hints:
      - Which servers voted in that term, and for which candidates? What happened to one server between its two votes?
  - name: wednesday
    about: a value reappeared after it had been overwritten
    scenario: wednesday.yaml
    hints:
      - The leader never changed. Look at how long the write of the reappearing value took.
      - A client that gets no response retries. What does the cluster do with the second request?
  - name: thursday
    about: a new leader lacked a completed write
    scenario: thursday.yaml
    hints:
      - The write was stored on a majority. Why did a majority vote for a candidate that lacked it?
  - name: friday
    about: a later leader lacked a committed entry
    scenario: friday.yaml
    hints:
      - Compare the term of the entry with the term in which it was committed.
      - Figure 8 of the Raft paper shows this run.
