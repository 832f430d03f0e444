title: Primary-backup replication
question: When a peer is silent, has it crashed or is it only unreachable?
checks:
  - name: one primary
    about: one node serves requests, and the others reject them
    scenario: one_primary.yaml
    required: true
    hints:
      - Each node has its own values. What does a client of n2 read after a client of n1 has written?
      - node.id is this node's name. A node that is not PRIMARY must reject the request before it touches its values.
  - name: failover
    about: after n1 crashes, n2 serves and n3 does not
    scenario: failover.yaml
    required: true
    hints:
      - How can n2 detect that n1 has crashed? A crashed node does not announce it.
      - Have the primary send a heartbeat on every call of heartbeat(). The backup counts the calls since the last heartbeat.
      - What is n2's role after it takes over? "node.id == PRIMARY" is no longer the right test; use a variable.
  - name: no loss
    about: after the failover, n2 has every write that n1 acknowledged
    scenario: no_loss.yaml
    required: true
    hints:
      - Replicating ten times per second is not enough. By when must n2 have a write?
      - The simplest message is a copy of n1's entire state.
      - The keys are numbers, but the keys of a JSON object are strings. A list of pairs preserves their type.
  - name: idle
    about: both nodes keep their roles while no client sends requests
    scenario: idle.yaml
    hints:
      - Without requests, how does each of n1 and n2 know that the other is alive?
      - Does n2 get the effect of every kind of operation, on every key?
  - name: reply after copy
    about: n1 replies only after n2 has the state that the reply reflects
    scenario: reply_after_copy.yaml
    hints:
      - Messages can be lost. How does n1 know that its copy has arrived?
      - Have n2 acknowledge each copy. Until then, n1 holds back its response to the client and handles other requests.
      - Number the copies, and keep a list of (number, request, response). Which responses can be sent once n2 has acknowledged number 7?
  - name: in order
    about: a delayed copy does not overwrite newer state
    scenario: reordered_copies.yaml
    hints:
      - Two messages from n1 to n2 may arrive out of order. What is n2's state then?
      - The numbers of the copies show which is newer.
  - name: late ack
    about: a delayed acknowledgement confirms only the writes that n2 had received
    scenario: late_ack.yaml
    hints:
      - n1 has two waiting clients when an acknowledgement arrives. Which of them may get a reply?
  - name: backup crash
    about: after n2 crashes, n1 serves alone
    scenario: backup_crashes.yaml
    hints:
      - n1 is waiting for a node that will never reply. After how long may it stop waiting?
      - When n1 continues alone, it must also reply to the clients that have been waiting.
  - name: witness crash
    about: after n3 crashes, n1 still serves
    scenario: witness_crashes.yaml
    hints:
      - The witness is needed only when n1 and n2 have lost contact.
  - name: split brain
    about: when n1 is isolated, n2 serves and n1 does not
    scenario: split_brain.yaml
    hints:
      - n1 and n2 both observe silence, so neither can decide alone. Which node can only one of them reach?
      - A node whose peer is silent asks n3 for permission to continue alone, and waits until n3 grants it.
      - May an isolated node serve reads? It does not know about the writes that its peer has accepted since.
  - name: stale refusal
    about: after n2 has taken over, n1 does not refuse a request because of its own old values
    scenario: stale_refusal.yaml
    hints:
      - Error 22 states that the key holds another value. How does n1 know that its value is current?
      - A refused cas changes nothing, but it reveals as much as a read. Treat its reply like the reply to a read.
  - name: isolated backup
    about: when n2 is isolated, n1 serves and n2 does not
    scenario: isolated_backup.yaml
    hints:
      - What does your program do when n3 does not reply?
  - name: cut link
    about: when n1 and n2 can reach only n3, exactly one of them serves
    scenario: cut_link.yaml
    hints:
      - Both nodes ask the witness. How does n3 reply to the second request?
  - name: old primary
    about: after n2 has taken over, it no longer acts as the backup of n1
    scenario: old_primary.yaml
    hints:
      - n1 does not know that it has been replaced. What does it conclude if n2 acknowledges its copy? What does n2 lose if it stores the copy?
      - When n1 learns that it has been replaced, some clients may still be waiting. Does n2 have their writes?
  - name: everything
    about: two nodes never serve at the same time, under any partition
    scenario: any_partition.yaml
    hints:
      - The network heals, and is then partitioned in another way. Does the witness's decision still hold?
  - name: search
    about: the history is linearizable, whichever messages are lost or delayed
    fuzz: search.yaml
    seeds: 25
    faults: [partition, isolate, one_way, hold, drop, reorder]
    points: 5
    hints:
      - Run the two commands above. They repeat the failing run and draw it.
      - Find the moment at which the witness decided. Which messages were still in flight?
