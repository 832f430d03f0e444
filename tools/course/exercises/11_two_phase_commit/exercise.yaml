title: Two-phase commit
question: How can several nodes commit a transaction atomically?
checks:
  - name: all or nothing
    about: a transaction that cannot commit on every shard commits on none
    scenario: all_or_nothing.yaml
    required: true
    hints:
      - n2 has already applied its part when n1 finds that n3 is unreachable. Could n2 have waited?
      - Collect votes first, and commit when all votes are yes. On prepare, a node only records its operations; it applies them on commit.
      - What if a shard never replies? After a timeout, n1 must decide without it.
  - name: commits
    about: without faults, a transaction takes effect on every shard, exactly once
    scenario: commits.yaml
    required: true
    hints:
      - A shard computes the results of the reads at prepare. That must not change its lists yet.
      - When does a shard apply the appends, and when does it forget the transaction?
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
      - A node that voted no gets an abort too. Whose locks may that release?
  - name: one locked
    about: a shard votes no even if only one of the transaction's lists is locked
    scenario: one_locked.yaml
    hints:
      - A transaction can use several lists of one shard. Which of them does your node check, and which does it lock?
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
  - name: late prepare
    about: a prepare that arrives after the abort does not block its lists forever
    scenario: late_prepare.yaml
    hints:
      - n3 ignored the abort, because it did not know the transaction yet. How can it learn the outcome now?
  - name: durable vote
    about: a yes vote survives a crash
    scenario: durable_vote.yaml
    hints:
      - Files survive a crash. What must n3 write to a file before it votes yes?
      - It needs the transaction's name, its own operations, and the coordinator to ask for the outcome.
  - name: durable locks
    about: a prepared transaction keeps its locks after a crash
    scenario: durable_locks.yaml
    hints:
      - n3 has loaded its prepared transactions from the file. Which lists does it consider locked?
  - name: durable decision
    about: the coordinator's decision survives a crash
    scenario: durable_decision.yaml
    hints:
      - n3 asks n1, which has since crashed and restarted. What does n1 still know?
      - Persist a commit decision before sending it to any node or client. A transaction without a commit record was never committed.
  - name: durable data
    about: committed lists survive a crash of all nodes
    scenario: durable_data.yaml
    hints:
      - The keys of the lists are numbers, but the keys of a JSON object are strings. What do you get when you load the file?
  - name: save first
    about: a node saves its vote or decision before it sends it
    scenario: save_first.yaml
    hints:
      - A node can crash between any two lines. Is the file written before the message is sent?
  - name: new names
    about: a restarted coordinator aborts its undecided transactions, and does not reuse their names
    scenario: new_names.yaml
    hints:
      - n2 asks about a transaction of which the restarted n1 has no record. Can it have committed?
      - After a crash, n1's transaction counter starts again. Can two transactions get the same name?
  - name: everything
    about: crashes and partitions, in any order
    scenario: everything.yaml
    hints:
      - Find every place where persistent state changes. Is the file written before any message is sent?
  - name: search
    about: the history is strict serializable, whenever nodes crash and whichever messages are lost or delayed
    fuzz: search.yaml
    seeds: 20
    faults: [kill, partition, isolate, one_way, hold, drop]
    points: 5
    hints:
      - Run the two commands above. They repeat the failing run and draw it.
      - Follow one transaction of the anomaly from prepare to its outcome, on each of its shards.
