title: 'Raft: persistence'
question: Which state must a node persist so that a crash is no worse than a pause?
continues: 8
checks:
  - name: all crash
    about: written values survive a crash of all nodes
    scenario: all_crash.yaml
    required: true
    hints:
      - After a crash, your program starts from its first line. What does the log contain then?
      - Files survive a crash. Write the log to a file with json.dump whenever it changes, and read it at startup.
      - The values need not be saved. The node rebuilds them by replaying the log from the start, once it learns the commit index.
  - name: save before ack
    about: a node persists an entry before acknowledging it
    scenario: save_before_ack.yaml
    hints:
      - The leader replies to its client because n2 also has the entry. What if n2 loses the entry a moment later?
      - Write the file first, then reply. This applies to both the leader and the followers.
  - name: one vote
    about: a restarted node does not vote twice in one term
    scenario: one_vote.yaml
    hints:
      - n2 has voted for n1. After its crash, does it remember that vote when n3 requests one?
      - Two variables determine whether a node may vote. Both must be in the file before the vote is sent.
  - name: replaced entry
    about: an overwritten entry does not reappear after a crash
    scenario: replaced_entry.yaml
    hints:
      - n1's log has the same length as before, but different contents. Was the change saved to the file?
  - name: own vote
    about: a restarted candidate remembers that it voted for itself
    scenario: own_vote.yaml
    hints:
      - Starting an election changes the term and the vote too.
  - name: everything
    about: crashes and partitions, in any order
    scenario: everything.yaml
    hints:
      - Find every place where the term, the vote or the log changes. Is the file written after each change, before any message is sent?
  - name: search
    about: no drawn scenario breaks a rule of Raft
    fuzz: search.yaml
    seeds: 60
    faults: [kill, partition, isolate, hold, drop, slow]
    points: 3
    hints:
      - Run the three commands above. The report then opens on a small run that fails in the same way.
      - Compare the state of the restarted node before and after its crash.
