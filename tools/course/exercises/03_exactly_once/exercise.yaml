title: Exactly once
question: When no reply arrives, was the request lost or the reply?
checks:
  - name: forwarded
    about: every addition reaches the keeper
    scenario: forwarded.yaml
    required: true
    hints:
      - The keeper already has a handler for "count". Which node should send that message?
      - >-
        node.call(keeper(), then, type="count", delta=...) sends it, and calls then(answer) when the reply arrives. When
        is it safe to acknowledge the addition to the client?
      - 'def counted(answer): node.reply(message, type="add_ok")'
  - name: cost
    about: without faults, the nodes exchange at most 8 messages per operation
    scenario: cost.yaml
    hints:
      - One request and one reply per addition are enough. If your node retries, when does it stop?
  - name: lost requests
    about: an addition is counted even if half of the messages to the keeper are lost
    scenario: lost_requests.yaml
    hints:
      - If your request is lost, no reply ever arrives and the client waits forever. Which node could notice?
      - >-
        node.after(0.1, action) calls action a tenth of a second later. If there is no reply by then, retry. What if the
        retry is lost too?
      - >-
        Write a function send_request() that does nothing if a reply has arrived. Otherwise it sends the request and ends with
        node.after(0.1, send_request).
  - name: not early
    about: while the keeper is unreachable, n1 keeps retrying and does not acknowledge the addition
    scenario: not_early.yaml
    hints:
      - add_ok states that the sum includes its addition. When does n1 know that?
      - Do not give up after some attempts. The keeper may be unreachable for seconds.
  - name: lost replies
    about: a retried addition is counted once
    scenario: lost_replies.yaml
    hints:
      - The keeper counts an addition, and its reply is lost. What happens next, and how does that look to the keeper?
      - Give each addition a unique id that stays the same on every retry. The msg_id that node.call sends is new each time.
      - >-
        The keeper remembers the ids it has counted. It does not count a duplicate, but it must still reply, because a
        retry means that the sender has not received the reply.
  - name: late
    about: an addition is counted once even if a duplicate arrives two seconds after newer requests
    scenario: late.yaml
    hints:
      - How many requests per client does the keeper remember, and for how long?
      - >-
        A client sends one request at a time, with increasing numbers. What do you know about a request whose number is
        lower than the last number counted?
  - name: client duplicates
    about: an addition is counted once even if the client's own request is duplicated
    scenario: client_duplicates.yaml
    hints:
      - Where does an addition get its id? If your node assigns the id on arrival, a duplicated request gets two ids.
      - 'The client has already identified its request: message["src"] and message["body"]["msg_id"] are the same in both copies.'
  - name: early duplicate
    about: a duplicated request is not acknowledged before the keeper has counted it
    scenario: early_duplicate.yaml
    hints:
      - Your node has seen this request before. Does that mean that the keeper has counted it?
  - name: search
    about: every addition counts once, whichever messages are lost, duplicated or delayed
    fuzz: search.yaml
    seeds: 12
    faults: [drop, duplicate, reorder, hold, slow]
    points: 3
    hints:
      - Run the two commands above. They repeat the failing run and draw it.
      - Find an addition that the keeper received more than once. Which other requests arrived in between?
