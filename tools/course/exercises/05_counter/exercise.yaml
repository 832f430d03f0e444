title: A CRDT counter
question: How can all nodes accept additions concurrently and still converge on the same sum?
checks:
  - name: one node
    about: a single node sums the additions it receives
    scenario: one_node.yaml
    required: true
    hints:
      - What does read return? It returns 0 until you change it.
      - Add message["body"]["delta"] to a global variable. A Python function needs "global total" to modify it.
  - name: many nodes
    about: three nodes accept additions independently and converge on the sum
    scenario: many_nodes.yaml
    required: true
    hints:
      - >-
        A client adds 3 at n1, and another adds 4 at n2. The nodes send each other "3" and "4", and later send them
        again. What must each node store so that the sum is 7 and stays 7?
      - If the sum is too high, something was added twice. If it is too low, one number overwrote another.
      - >-
        Keep one count per node, for the additions from that node's clients. Each node increments only its own count. A
        read returns the sum of all counts.
  - name: duplicates
    about: the sum is correct when messages are duplicated and reordered
    scenario: duplicates.yaml
    hints:
      - '"Add 3" has a different effect when it arrives twice. Which message is idempotent, with the same effect however often it arrives?'
      - '"n1''s count is 12" can safely arrive twice. But what if "n1''s count is 9" arrives after it?'
      - As long as a count only grows, the larger of two values is the newer.
  - name: partition
    about: the sum is correct five seconds after a partition
    scenario: partition.yaml
    hints:
      - The last message a node sends may be lost. What would cause it to be sent again?
      - >-
        You do not need to know which messages were lost. Send your whole state periodically with node.after(0.5,
        gossip), and start with node.on_start(gossip).
  - name: available
    about: a node that is cut off still acknowledges additions and answers reads
    scenario: available.yaml
    hints:
      - Reply to the client at once, from the node's own state. The other nodes can learn of the addition later.
  - name: decrements
    about: the counter also supports negative deltas
    scenario: decrements.yaml
    hints:
      - The larger count was the newer only because counts never decreased. What if a count goes from 12 to 9?
      - Can you represent "12 added, 3 subtracted" with numbers that only grow?
      - Keep two counts per node, one for increments and one for decrements. Merge each as before. A read returns the difference.
  - name: cost
    about: the nodes exchange at most 8 messages and 1,000 bytes per operation
    scenario: cost.yaml
    hints:
      - Do your messages grow with the number of additions? Two numbers per node are enough.
      - The report names the most frequent message types. Does receiving a message always cause another one?
  - name: search
    about: all nodes reach the correct sum, whichever messages are lost or delayed
    fuzz: search.yaml
    seeds: 12
    faults: [partition, isolate, one_way, drop, hold, reorder]
    points: 3
    hints:
      - Run the two commands above. They repeat the failing run and draw it.
      - A peer's message may hold an old copy of this node's own count. What does your merge do with it?
