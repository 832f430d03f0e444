title: Broadcast
question: How can every value reach every node when messages are lost?
checks:
  - name: one node
    about: a single node returns every value it has received
    scenario: one_node.yaml
    required: true
    hints:
      - What does read return after two values have arrived?
      - A read must not remove values. A second read must return all of them again.
      - 'In broadcast: values.append(message["body"]["message"])'
  - name: many nodes
    about: a value sent to one node eventually reaches all five
    scenario: many_nodes.yaml
    required: true
    hints:
      - Nodes can send each other messages of any type you define. Which handler receives your message?
      - >-
        node.send(other, type="tell", value=value) needs a handler, @node.on("tell"). If you follow the topology, nodes
        must forward the values they receive. If you send to all nodes directly, they need not.
      - Does sim report that the run never ends? Then two nodes keep sending each other the same value. Forward only new values.
  - name: partition
    about: no value is lost in a partition, and all nodes have it five seconds after the network heals
    scenario: partition.yaml
    hints:
      - The sender is not notified when a message is lost. What must the receiver do so that the sender can detect a loss?
      - >-
        Have the receiver acknowledge, and track the unacknowledged values for each peer. Resend them periodically:
        node.after(1, resend) calls a function one second later, and that function can schedule its own next call.
      - >-
        A lost acknowledgement looks like a lost message, so a node will receive values it already has. Is each value
        stored only once? Also, an acknowledgement covers only the values in that message, not values added since.
  - name: long partition
    about: no value is lost in a partition of ten seconds
    scenario: long_partition.yaml
    hints:
      - Does your node give up after some attempts, or wait longer and longer between them?
  - name: cost
    about: the nodes exchange at most 12 messages per operation, and half of the values reach all nodes within two seconds
    scenario: cost.yaml
    hints:
      - The report names the most frequent message types. Does a node keep sending a value that its peer has acknowledged?
      - If a node sends a new value to all other nodes, they need not forward it.
      - One message can carry many values. Collect them, and send them a few times per second.
  - name: search
    about: every value reaches every node, whichever messages are lost or delayed
    fuzz: search.yaml
    seeds: 12
    faults: [partition, isolate, one_way, ring, drop, hold]
    points: 3
    hints:
      - Run the two commands above. They repeat the failing run and draw it.
      - An acknowledgement may arrive late, or not at all. Which values does it cover?
