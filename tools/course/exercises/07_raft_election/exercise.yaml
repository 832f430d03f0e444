title: 'Raft: leader election'
question: How do nodes agree on a leader when any node may crash or be partitioned?
checks:
  - name: leader
    about: the first candidate gets the votes and becomes leader
    scenario: leader.yaml
    required: true
    hints:
      - A node that hears from no leader becomes a candidate. It requests votes from all other nodes, and includes its term.
      - Send the request with node.call(other, count_vote, type="RequestVote", term=term). count_vote is called with each reply.
      - The candidate's own vote counts too. With three nodes, one more vote makes a majority; len(node.ids) is the number of nodes.
  - name: stable leader
    about: without faults, the leader does not change
    scenario: stable_leader.yaml
    hints:
      - Followers cannot see that the leader is alive. It must send a heartbeat before their election timeouts expire.
      - The leader sends AppendEntries to all nodes every 50 milliseconds. Each receiver resets its election timer.
      - A timer cannot be cancelled. Number the timers, and make every timer except the latest do nothing.
  - name: split vote
    about: after a split vote, the candidates try again
    scenario: split_vote.yaml
    hints:
      - No candidate has a majority, and none can get one in this term. What should a candidate do after waiting for a while?
      - It starts a new term and requests votes again. What happens if all candidates do so at the same time?
      - Choose a new random timeout for each attempt, between 0.15 and 0.3 seconds.
  - name: one per term
    about: there is at most one leader per term
    scenario: one_per_term.yaml
    hints:
      - An id contains the term, so two leaders in one term generate the same ids. How could both have won a majority?
      - A node has one vote per term. It must remember which candidate it voted for.
      - 'A candidate has already used its vote: it voted for itself.'
  - name: failover
    about: after the leader crashes, a new leader is elected soon
    scenario: failover.yaml
    hints:
      - Two of three nodes are a majority. Which replies does your candidate wait for?
      - A new term is a new election. Which state from the previous election must be reset?
  - name: old leader
    about: a partitioned leader steps down when it learns of a newer leader
    scenario: old_leader.yaml
    hints:
      - Every message carries the sender's term. What can a leader conclude if that term is later than its own?
      - A node that sees a later term becomes a follower in that term, regardless of its role.
      - A follower needs an election timer. Does a former leader have one running?
  - name: heartbeat terms
    about: a heartbeat of a later term deposes a leader, and one of an earlier term does not
    scenario: heartbeat_terms.yaml
    hints:
      - Compare the term of AppendEntries with your own. There are three cases; which of them makes the receiver a follower?
  - name: former leader
    about: a leader that has stepped down can be elected again
    scenario: former_leader.yaml
    hints:
      - A leader has no election timer. What must it start when it becomes a follower?
  - name: late votes
    about: a vote counts only in the term in which it was cast
    scenario: late_votes.yaml
    hints:
      - A reply may arrive after its request has become obsolete. What has happened to n1 since it sent the request?
      - Include the term of the vote in the reply, and count the vote only in that term.
  - name: everything
    about: five nodes, a slow network, and every kind of partition
    scenario: everything.yaml
    hints:
      - sim open draws the run. Find the term in the duplicated id, and see which nodes voted in that term.
  - name: search
    about: no drawn scenario breaks a rule of the election
    fuzz: search.yaml
    seeds: 60
    faults: [partition, isolate, one_way, ring, pause, hold, drop, slow, loss, reorder, duplicate]
    points: 4
    hints:
      - Run the three commands above. The report then opens on a small run that fails in the same way.
      - A reply may be late or duplicated. Which of your variables belong to one term only, and are they all reset?
