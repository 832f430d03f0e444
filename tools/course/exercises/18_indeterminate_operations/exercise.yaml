title: Indeterminate operations
question: Can an operation still take effect after its client has timed out?
kind: operation
week: 8
checks:
  - name: monday
    about: the outcome of a write is unknown until a read returns its value
    history: monday.jsonl
    hints:
      - An operation that never completes may take effect at any later time, or never. When did it take effect here?
  - name: tuesday
    about: the effect of a failed operation is visible
    history: tuesday.jsonl
    hints:
      - 'A "failed" operation is not indeterminate: it definitely did not take effect.'
  - name: wednesday
    about: the value of an indeterminate operation is read, overwritten, and read again
    history: wednesday.jsonl
    hints:
      - The time at which it took effect is unknown. How many times can it take effect?
  - name: thursday
    about: two clients compare-and-set the same value, and both succeed
    history: thursday.jsonl
    hints:
      - cas x 1 -> 2 succeeds only if x is 1. What is x after the first of the two operations?
      - A read returned 3. Which of the two operations must stay in the history?
  - name: friday
    about: a value was replaced long after it had been written again
    history: friday.jsonl
    hints:
      - Work backwards from the end. Which operation must have taken effect just before operation 5?
