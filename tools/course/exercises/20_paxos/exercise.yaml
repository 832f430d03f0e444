title: Paxos
question: How do nodes agree on one value when several of them propose at once?
week: 7
checks:
  - name: acceptor
    about: an acceptor keeps its promises and reports its accepted proposal
    scenario: acceptor.yaml
    required: true
    hints:
      - For each key, an acceptor stores the highest ballot that it has promised, and the ballot and value that it accepted last.
      - Both prepare and accept are refused if their ballot is below the promised ballot. A refusal changes nothing.
      - An accept may arrive without its prepare. After accepting ballot 13, may the acceptor still accept ballot 12?
  - name: first write
    about: the first write is chosen, and later requests find its value
    scenario: first_write.yaml
    required: true
    hints:
      - Store the client's request with the ballot, and send prepare to all nodes. The handlers of promise and accepted continue the work.
      - If a promise reports a value, propose that value instead of your client's. A read that finds no value proposes nothing.
      - Another node may have used a higher ballot already. A refusal can name the ballot that the proposer must exceed.
  - name: majority
    about: each phase needs more than half of the nodes, and no more
    scenario: majority.yaml
    hints:
      - Any two majorities must have a node in common. How many of four nodes does that take?
      - Every message arrives twice here. Count the nodes that have responded, not the responses.
      - An attempt that lacks a majority must be repeated. Start a timer with node.after.
  - name: lost messages
    about: a proposer retries, and never reports a wrong outcome
    scenario: lost_messages.yaml
    hints:
      - Either phase can stall. One timer for the whole attempt covers both.
      - A retry may find the value of an earlier attempt for the same request. Has that write succeeded or failed?
      - A proposer that gives up does not know whether its value will be chosen. Error 11 or 22 claims that it will not.
  - name: highest ballot
    about: a proposer adopts the reported value with the highest ballot
    scenario: highest_ballot.yaml
    hints:
      - The promises report different values. Which of them could have been chosen with the help of the nodes that are down?
      - Compare the accepted_ballot of the promises. Their order, their values and the most frequent value do not matter.
  - name: reads
    about: a read returns only a chosen value, and never misses one
    scenario: reads.yaml
    hints:
      - One acceptor reports a value. Will the next majority include that acceptor?
      - A read that finds a value runs the second phase with it, and responds when the value is chosen.
      - A read may return null only on the basis of promises that were requested after the read arrived.
  - name: late responses
    about: a response counts only for its own ballot
    scenario: late_responses.yaml
    hints:
      - A promise for ballot 10 says nothing about ballot 20. Compare the ballot of each response with that of the attempt.
      - A value is chosen when a majority has accepted it in the same ballot. Start each attempt with empty sets.
      - Once you have proposed a value in a ballot, further promises must not change it.
  - name: acceptor restarts
    about: promises and accepted proposals survive a crash
    scenario: acceptor_restarts.yaml
    hints:
      - Call write_file after each change, and before sending the message that reveals the change.
      - JSON turns the keys of a dict into strings. Does the restarted node find its state under the same key?
  - name: proposer restarts
    about: a ballot never has two values, even after a restart
    scenario: proposer_restarts.yaml
    hints:
      - Which ballot does n1 use first after its restart? Which promises for that ballot are still in the network?
      - Store the highest ballot that you have used before you send prepare.
  - name: contention
    about: competing proposers agree, and do not block each other
    scenario: contention.yaml
    hints:
      - No two nodes may use the same ballot. Use round * 10 + the node's position in node.ids.
      - Each new prepare interrupts the other proposers. Wait for a random time before you retry.
  - name: zero
    about: the value 0 can be chosen
    scenario: zero.yaml
    hints:
      - Decide by accepted_ballot, not by the value, whether an acceptor has accepted anything.
  - name: outage
    about: a proposer keeps trying for two seconds
    scenario: outage.yaml
    hints:
      - Measure the time since the request arrived with node.now(), and give up only after two seconds.
  - name: cost
    about: an uncontended write takes two round trips
    scenario: cost.yaml
    hints:
      - Go on as soon as a majority has responded, rather than when a timer fires.
      - Does your proposer stop retrying once it has responded to its client?
  - name: search
    about: no violation under random crashes and network faults
    fuzz: search.yaml
    seeds: 40
    points: 5
    hints:
      - The report names a key and a ballot. Open the diagram, and follow the messages of that ballot.
      - A node may have several requests in progress, for the same key or for different keys. Do they share any state by mistake?
