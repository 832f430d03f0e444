title: Unique ids
question: How can nodes generate unique ids without communicating?
checks:
  - name: one node
    about: a node never returns the same id twice, even to different clients
    scenario: one_node.yaml
    required: true
    hints:
      - Two requests look the same, so the state of your node must change between them.
      - Keep a counter outside the function, and increment it on each request.
      - Put count = 0 above the function. Inside it, write global count and then count += 1.
  - name: many nodes
    about: no two nodes return the same id, although they exchange no messages
    scenario: many_nodes.yaml
    required: true
    hints:
      - All nodes run the same program. What does n1 know that differs from what n2 knows?
      - 'An id may be a string. Build it from two parts: the node''s name, node.id, and the counter.'
      - 'Are the 11th id of n1 and the first id of n11 different? Put a separator between the parts: f"{node.id}-{count}"'
  - name: many ids
    about: ids stay unique after each node has generated a thousand
    scenario: many_ids.yaml
    hints:
      - Does each node have a fixed range of numbers? What happens when the range is used up?
      - If the node's name is part of the id, you need no ranges.
  - name: restart
    about: a restarted node does not repeat an id from before the restart
    scenario: restart.yaml
    hints:
      - The program starts again from its first line. What is the value of your counter then?
      - >-
        Give each incarnation of the node its own name, and use it as a third part of the id. The name must come from
        something that differs at the next start.
      - 'Draw a long random number when the program starts: incarnation = os.urandom(8).hex(). Or count the restarts in a file.'
  - name: restarts
    about: ids stay unique across several restarts
    scenario: restarts.yaml
    hints:
      - One restart works. What distinguishes the third incarnation of a node from the first and the second?
      - If you keep state in a file, look at the file's contents after each start.
  - name: last reply
    about: ids stay unique if the node crashes just after a reply and restarts at once
    scenario: last_reply.yaml
    hints:
      - A node can crash between any two lines. If you write a file, do you write it before or after you reply?
      - If you name an incarnation after the time, can two incarnations start within the same second?
  - name: search
    about: ids stay unique whenever and however often the nodes crash
    fuzz: search.yaml
    seeds: 8
    faults: [kill]
    points: 2
    hints:
      - Run the two commands above. They repeat the failing run and draw it.
      - How many different names can an incarnation have? Can a node crash before it has generated any id?
