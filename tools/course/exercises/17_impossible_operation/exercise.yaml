title: Which operation is impossible?
question: When did each operation take effect, given only its start and end times?
kind: operation
week: 5
checks:
  - name: monday
    about: a value is read before its write has returned
    history: monday.jsonl
    hints:
      - An operation takes effect at one instant between its start and its end. Where could that instant be for the write?
  - name: tuesday
    about: an old value is read after a new value was written
    history: tuesday.jsonl
    hints:
      - Operation 2 had completed when operation 3 started. Can 3 have taken effect before 2?
  - name: wednesday
    about: the write that started last did not take effect last
    history: wednesday.jsonl
    hints:
      - Operation 1 takes a long time, so it may take effect late.
      - 'Start with the reads: one returned 2, and the two after it returned 1.'
  - name: thursday
    about: an overwritten value reappears
    history: thursday.jsonl
    hints:
      - Three consecutive reads return 1, 2 and 1. How many times was 1 written?
  - name: friday
    about: two concurrent reads return different values
    history: friday.jsonl
    hints:
      - Operations 3 and 4 overlap. Which of them must come first?
