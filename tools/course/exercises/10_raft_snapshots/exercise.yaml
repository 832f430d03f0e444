title: 'Raft: snapshots'
question: How can an ever-growing log fit on a finite disk?
continues: 9
checks:
  - name: sent
    about: a follower that needs discarded entries is sent a snapshot
    scenario: sent.yaml
    required: true
    hints:
      - Once more than 20 entries have been applied, the resulting values can replace them. Save the values and discard the entries.
      - >-
        Keep the last entry covered by the snapshot as the first element of the log. The next entry needs a predecessor
        for the consistency check.
      - >-
        n3 needs the entry at next_index. What if that index is before first_index? Send InstallSnapshot instead, and
        continue with the entries after the snapshot.
  - name: received
    about: a follower that installs a snapshot has all written values
    scenario: received.yaml
    hints:
      - A snapshot replaces the log up to its index. Which of your variables describe that part of the log?
      - They are values, commit_index, log, first_index, and the snapshot itself, which this node may later send to others.
      - The keys are numbers, but the keys of a JSON object are strings. A list of pairs preserves their type.
      - >-
        A log index counts from the first entry ever, but a list position counts from first_index. Look for a len(log)
        that should be last_index().
  - name: all crash
    about: after a crash, a node recovers from its snapshot
    scenario: all_crash.yaml
    hints:
      - The file contains the log. What else do you now need to rebuild the values?
      - What should values and commit_index be at startup if the saved log begins at index 40?
      - 'The keys of a JSON object are strings: {4: 7} is read back from the file as {"4": 7}. Write a list of pairs.'
  - name: applied once
    about: no request is applied twice
    scenario: applied_once.yaml
    hints:
      - After a crash, all entries after the snapshot are replayed. To which values are they applied?
      - The snapshot must hold the values as of first_index, but the current values have changed since then. Keep a separate copy.
  - name: late snapshot
    about: a delayed snapshot does not discard newer entries
    scenario: late.yaml
    hints:
      - >-
        n3 has acknowledged entries after the snapshot, and the leader relies on that. What happens to those entries
        when the snapshot arrives again?
      - A snapshot is useful only to a node that has applied fewer entries than the snapshot covers.
  - name: conflict
    about: a conflicting entry is replaced after a snapshot too
    scenario: conflict.yaml
    hints:
      - Truncating the log uses a position in the list, not a log index.
  - name: last term
    about: a snapshot carries the term of its own last entry
    scenario: last_term.yaml
    hints:
      - After n3 has installed the snapshot, which term does it name as that of its last entry when it requests votes?
  - name: cost
    about: an operation costs at most 12 messages and 3,000 bytes
    scenario: cost.yaml
    hints:
      - A follower that is up to date should accept every AppendEntries. Check the indexes in the consistency check.
  - name: everything
    about: crashes and partitions, in any order
    scenario: everything.yaml
    hints:
      - Everything in a snapshot is committed. What does your program do with an AppendEntries whose entries start before first_index?
  - name: search
    about: no drawn scenario breaks a rule of Raft
    fuzz: search.yaml
    seeds: 40
    faults: [kill, partition, isolate, hold, drop, slow]
    points: 3
    hints:
      - Run the three commands above. The report then opens on a small run that fails in the same way.
      - Messages may refer to entries that the receiver has already replaced by a snapshot.
