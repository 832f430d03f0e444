title: 'Raft: log replication'
question: How do nodes apply the same operations in the same order when leaders change?
continues: 7
checks:
  - name: replicated
    about: after the leader crashes, the next leader has the written values
    scenario: replicated.yaml
    required: true
    hints:
      - >-
        Each node has its own copy of the values. The copies stay equal if all nodes apply the same requests in the same
        order. The log defines that order.
      - The leader appends a request to its log and sends it in AppendEntries. When do the followers apply it?
      - The leader sends its commit index in leader_commit. Every node applies the entries up to that index.
  - name: majority
    about: an isolated leader acknowledges no writes
    scenario: majority.yaml
    hints:
      - Does the next leader know about a write that only n1 has? What response has the client received?
      - Reply when the entry is applied, and apply it when a majority has stored it.
      - For each peer, record the last acknowledged entry in match_index. The leader's own copy counts too.
  - name: old leader
    about: an isolated leader serves no reads
    scenario: old_leader.yaml
    hints:
      - n1 believes that it is still the leader. How could it find out that there is a newer leader with newer values?
      - A read can go through the log like a write.
  - name: catches up
    about: the next leader sends a lagging follower the entries it missed
    scenario: catches_up.yaml
    hints:
      - The new leader does not know which entries n3 has. It can only find out by trying.
      - If n3 lacks the entry that precedes the new entries, it rejects them. The leader then retries from one entry earlier.
      - next_index is kept per peer and is reset by each new leader. How should it change after a rejection?
  - name: no holes
    about: a lagging follower stores every entry at the correct index
    scenario: no_holes.yaml
    hints:
      - An entry must have the same index on all nodes, so all earlier entries must be present first.
      - AppendEntries identifies the preceding entry by its index and term. A follower that lacks that entry rejects the request.
  - name: overwritten
    about: a committed entry replaces a conflicting uncommitted entry
    scenario: overwritten.yaml
    hints:
      - Two entries have the same index but different terms. Which is deleted, and what happens to the entries after it?
      - A client of n1 is still waiting for the deleted entry. How do you respond when a different entry is applied at that index?
  - name: late message
    about: a delayed message does not truncate the log
    scenario: late.yaml
    hints:
      - n2 has two entries, and an old message contains only the first. Does that make the second entry wrong?
      - Delete an entry only if you receive an entry with the same index and a different term.
  - name: election restriction
    about: a node that lacks an acknowledged write cannot become leader
    scenario: election_restriction.yaml
    hints:
      - An acknowledged write is in the logs of a majority, and a leader needs votes from a majority. So at least one voter has the write.
      - A voter compares its own log with the candidate's, and denies the vote if its own log is more up to date.
  - name: newest log
    about: a log with a later last term is more up to date than a longer log
    scenario: newest_log.yaml
    hints:
      - >-
        n1 has three unacknowledged entries from the first term. n3 has one entry whose write was acknowledged to a
        client. Which log should win?
      - Compare the terms of the last entries first. Compare the lengths only if the terms are equal.
      - Only n3 can win. Does n1 vote for it, although its own log is longer?
  - name: old terms
    about: an entry from an earlier term is not committed by counting replicas
    scenario: old_terms.yaml
    hints:
      - n1 and n2 have the entry, which is a majority. n3 lacks it but becomes the next leader. Why would n1 or n2 vote for n3?
      - Figure 8 of the Raft paper shows this case. Which entries does a leader commit directly, and which are committed along with them?
  - name: stale entry
    about: a follower neither applies nor keeps an entry that was never committed
    scenario: stale_entry.yaml
    hints:
      - The logs of n2 and of the leader are equally long. How can n2 detect that they differ?
      - Compare prev_log_term with the term of your entry at prev_log_index, and apply entries only up to leader_commit.
  - name: second term
    about: a leader that is elected again ignores the acknowledgements of its earlier term
    scenario: second_term.yaml
    hints:
      - n2 once acknowledged index 5, but the entries at those indexes have been replaced. What does n1 know about n2's log now?
      - Reset match_index after each election, and ignore a reply to a request that was sent in an earlier term.
  - name: cost
    about: an operation costs at most 20 messages and 3,000 bytes
    scenario: cost.yaml
    hints:
      - Which entries does the leader send to a follower that has acknowledged all but the last?
      - Advance next_index when a follower acknowledges entries, and run only one series of heartbeats.
  - name: everything
    about: the history is linearizable under any network faults
    scenario: everything.yaml
    hints:
      - sim open draws the run. Find the impossible operation, and see which nodes were leader before and after it.
      - After each reply from a peer, check again that this node is still leader, and in which term.
  - name: search
    about: no drawn scenario breaks a rule of Raft
    fuzz: search.yaml
    seeds: 60
    faults: [partition, isolate, one_way, ring, pause, hold, drop, slow, loss, reorder]
    points: 5
    hints:
      - Run the three commands above. The report then opens on a small run that fails in the same way.
      - The log may have grown since a request was sent. What does its reply prove about the follower?
