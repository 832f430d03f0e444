title: Echo
question: How does a node communicate with the outside world?
checks:
  - name: answers
    about: every request gets a reply with the same payload
    scenario: answers.yaml
    required: true
    hints:
      - The client waits for a reply whose in_reply_to field holds the msg_id of its request.
      - node.reply(message, ...) sets in_reply_to for you. What else must the reply contain besides its type?
      - node.reply(message, type="echo_ok", echo=message["body"]["echo"])
  - name: all nodes
    about: each of three nodes replies, however slow the network is
    scenario: all_nodes.yaml
    hints:
      - Does your program keep state from an earlier request or from another client?
  - name: search
    about: every reply is correct, with any number of clients and any delays
    fuzz: search.yaml
    seeds: 4
    faults: [slow, reorder]
    hints:
      - Run the two commands above. They repeat the failing run and draw it.
      - Does a reply depend on anything other than its request?
