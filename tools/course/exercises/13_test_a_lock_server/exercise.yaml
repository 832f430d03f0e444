title: Testing a lock server
question: Which faults expose a bug in a lock server?
kind: scenario
week: 11
checks:
  - name: correct
    about: the correct lock server passes your scenario
    scenario: grading.yaml
    hints:
      - Each step waits until the previous step has ended with its expected result. What is the result of a rejected operation?
      - 'A step can accept any result: {perform: write x = 1, client: c1, result: any}'
  - name: no fence
    about: the scenario fails if writes are not checked for a fencing token
    scenario: grading.yaml
    variant: writes_without_fence
    points: 2
    hints:
      - A lease expires while its holder is paused, and another client acquires the lock. What does the first client do when it resumes?
      - Have c1 acquire the lock, pause c1, have c2 acquire and write, end the pause, and have c1 write.
      - A client that resumes checks its clock and sees that the lease has expired, unless its clock was frozen too.
      - '{pause: c1, clocks: freeze, id: asleep} and later {end: asleep}'
  - name: forgotten fence
    about: the scenario fails if a file's highest token is kept only in memory
    scenario: grading.yaml
    variant: fence_without_sync
    points: 2
    hints:
      - >-
        n1 grants the locks, and n2 stores the files. At which point in the run does losing a token cause harm, and when
        is it too late to matter?
      - n2 must crash after c2 has written and before c1 resumes.
      - '{crash: n2, disk: lose-unsynced, for: 10ms}'
  - name: forgotten lease
    about: the scenario fails if a restarted lock server grants locks immediately
    scenario: grading.yaml
    variant: restart_forgets_leases
    points: 2
    hints:
      - Which node knows the lock's holder? How long should a client have to wait after that node restarts?
      - Have c2 acquire the lock, crash n1, and have c3 acquire it immediately.
  - name: forgotten token
    about: the scenario fails if a token is sent before it is on disk
    scenario: grading.yaml
    variant: token_without_sync
    points: 2
    hints:
      - Two clients get the same token. What did the lock server lose between the two grants?
