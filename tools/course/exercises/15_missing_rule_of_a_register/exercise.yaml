title: Which rule was missing? A register
question: What does a failure reveal about the rule that would have prevented it?
kind: rule
week: 7
checks:
  - name: monday
    about: after n1 restarted, a value was older than before
    scenario: monday.yaml
    hints:
      - Compare n1's responses before and after its crash. What is lost in a crash?
  - name: tuesday
    about: two groups were partitioned from each other, and both kept serving
    scenario: tuesday.yaml
    hints:
      - How many replicas are there in total, and how many in each group?
      - If any two groups that serve clients shared a replica, that replica would have seen both writes.
  - name: wednesday
    about: of two consecutive reads by different clients, the second returned the older value
    scenario: wednesday.yaml
    hints:
      - The write was still in progress during both reads. Which replicas had its value by then?
      - After the first read, no read may return the old value. Which client could have ensured that?
  - name: thursday
    about: a replica went from a newer value to an older value
    scenario: thursday.yaml
    hints:
      - No node crashed. Which message carried the older value, and when was it sent?
