title: Two-phase commit
question: How can several nodes commit a transaction atomically?
checks:
  - name: all or nothing
    about: a transaction that cannot commit on every shard commits on none
    scenario: all_or_nothing.yaml
    hints:
      - n2 has already applied its part when n1 finds that n3 is unreachable. Could n2 have waited?
      - Collect votes first, and commit when all votes are yes. On prepare, a node only records its operations; it applies them on commit.
      - What if a shard never replies? After a timeout, n1 must decide without it.
  - name: refused
    about: a single no vote aborts the transaction
    scenario: refused.yaml
    hints:
      - A reply is not always a yes. Which node votes no, and why?
      - A node that has prepared an append to a list cannot prepare another transaction on the same list. It votes no.
  - name: partial read
    about: no client observes a partial transaction
    scenario: partial_read.yaml
    hints:
      - n2 has applied its part, and n3 is about to. What does a client see if it reads both lists now?
      - From its yes vote until it learns the outcome, a node must not let other transactions read or modify these lists.
  - name: late vote
    about: a decision never changes
    scenario: late_vote.yaml
    hints:
      - n1 has timed out and reported to its client that the transaction aborted. Now the last yes vote arrives.
      - A transaction is decided only once. Track the transactions that are still waiting for votes, and check that set before deciding.
  - name: in doubt
    about: a node that voted yes stays prepared until it learns the outcome
    scenario: in_doubt.yaml
    hints:
      - The message with the outcome was lost. May n3 decide unilaterally? What does it know about n2?
      - n1 knows the outcome. Either n3 keeps asking for missing outcomes, or n1 resends the outcome until n3 acknowledges it.
      - Use node.after(0.1, retry), where retry requests all missing outcomes and then schedules its own next call.
  - name: pending votes
    about: the coordinator reports no outcome while votes are outstanding
    scenario: pending_votes.yaml
    hints:
      - n2 asks about a transaction that is neither committed nor aborted. How should n1 reply?
      - n1 does not have to reply at all. n2 will ask again.
  - name: durable vote
    about: a yes vote survives a crash
    scenario: durable_vote.yaml
    hints:
      - Files survive a crash. What must n3 write to a file before it votes yes?
      - It needs the transaction's name, its own operations, and the coordinator to ask for the outcome.
  - name: durable decision
    about: the coordinator's decision survives a crash
    scenario: durable_decision.yaml
    hints:
      - n3 asks n1, which has since crashed and restarted. What does n1 still know?
      - Persist a commit decision before sending it to any node or client. A transaction without a commit record was never committed.
  - name: everything
    about: crashes and partitions, in any order
    scenario: everything.yaml
    hints:
      - After a crash, n1's transaction counter starts again. Can two transactions get the same name?
      - Find every place where persistent state changes. Is the file written before any message is sent?
