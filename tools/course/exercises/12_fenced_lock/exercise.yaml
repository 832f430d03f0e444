title: Locks, leases and fencing tokens
question: How can a lock be safe if its holder may be paused until after the lease expires?
checks:
  - name: one holder
    about: when three clients request a lock at once, exactly one gets it
    scenario: one_holder.yaml
    required: true
    hints:
      - What must your program remember between requests?
      - Keep a dictionary that maps each lock to its holder. message["src"] is the requesting client.
      - If you call another node before replying, other requests may arrive in the meantime. The lock must not look free to them.
  - name: release
    about: only the holder can release a lock
    scenario: release.yaml
    required: true
    hints:
      - There are several locks, and several clients that may send a release.
      - Reject a release from a client that does not hold the lock with error 22, and change nothing.
  - name: lease ends
    about: a crashed client blocks other clients for at most one second
    scenario: lease_ends.yaml
    hints:
      - The server cannot know that a client has crashed. It can only time out.
      - node.after(1, action) calls action after one second. The action can revoke the lock.
      - 'node.after(1, lambda: end_lease(lock, message))'
  - name: full lease
    about: a lock that is released and reacquired gets a full one-second lease
    scenario: full_lease.yaml
    hints:
      - A timer cannot be cancelled. What does your timer do if the lock has been released in the meantime?
      - Have the timer remember which grant it belongs to, and do nothing if there has been a later grant.
  - name: late holder
    about: a paused client that resumes after its lease has expired can no longer write
    scenario: late_holder.yaml
    hints:
      - Here n1 grants the locks and n2 stores the files. n2 does not know which client holds a lock. What information does it get?
      - A write carries the token of its grant. Once n2 has seen token 2, what does it know about a client that presents token 1?
      - >-
        Count the grants, and use the count as the token. For each lock, remember the highest token seen in a write, and
        reject lower tokens.
  - name: after release
    about: a stale write is still rejected after the next holder has released the lock
    scenario: after_release.yaml
    hints:
      - The highest token seen belongs to the file. It must not be reset when a lease ends.
  - name: late release
    about: a client whose lease has expired cannot release the lock of the next holder
    scenario: late_release.yaml
    hints:
      - A release may name a lock that another client holds, or that no client holds.
  - name: two locks
    about: the tokens of one lock do not make the tokens of another lock stale
    scenario: two_locks.yaml
    hints:
      - Each lock guards its own file. Compare a write's token only with the tokens of the same lock.
  - name: new tokens
    about: tokens keep increasing after the lock server restarts
    scenario: lock_server_restarts.yaml
    hints:
      - After a crash, your program starts from its first line. Which token does it grant next?
      - >-
        lin-kv keeps data across crashes: node.call("lin-kv", then, type="write", key=lock, value=token). Which should
        get the token first, lin-kv or the client?
      - Read the lock's last token from lin-kv, write the next token there, and reply to the client after lin-kv has replied.
  - name: store first
    about: a token is stored before a client gets it
    scenario: store_first.yaml
    hints:
      - A node can crash between any two lines. Reply to the client only after lin-kv has replied.
  - name: old fence
    about: a restarted file server still rejects stale tokens
    scenario: file_server_restarts.yaml
    hints:
      - n2 has lost the tokens it has seen. Where else are tokens recorded?
      - The last granted token is already in lin-kv. n2 can read it before accepting a write.
  - name: everything
    about: crashes and pauses, in any order
    scenario: everything.yaml
    hints:
      - sim open draws the run. Find the last crash before the impossible operation.
      - Does your program send a client anything that is not yet stored in lin-kv?
  - name: search
    about: no stale write is accepted, whenever the server crashes
    fuzz: search.yaml
    seeds: 15
    faults: [crash]
    points: 3
    hints:
      - Run the two commands above. They repeat the failing run and draw it.
      - Between a request to lin-kv and its reply, the node handles other requests. What can they change?
