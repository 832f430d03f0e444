# Marks the incidental numbers in the output that a guide shows, as ‹KIND:NUMBER›. `loosen` in run_document defines
# what each KIND matches. A rule includes the text around its number, so a number that a command extracts from a
# report stays exact. No rule marks 0, 0.0% or 100.0%.

s/  (trace|digest|digest of digests) ([0-9a-f]{8,16})\b/  \1 ‹digest:\2›/

# The statistics of a run or a sweep. Whole seconds, and fewer than ten operations or faults, come from the scenario.
s/  ([1-9][0-9]*\.[1-9]) (s|min|h) simulated/  ‹time:\1› \2 simulated/
s/(  [1-9][0-9,]+ ops \()([1-9][0-9]?\.[0-9])% ok/\1‹percent:\2›% ok/
s/  ([1-9][0-9,]+) (ops \(|events  |faults  )/  ‹count:\1› \2/g

# The outcomes of a sweep in which only some seeds pass, and the table of failures.
/^  [1-9][0-9,]* pass   [1-9]/ s/  ([1-9][0-9,]*) (pass|violation|broken|inconclusive|not run)/  ‹count:\1› \2/g
/^[0-9] passed, [0-9] failed/! s/^([1-9][0-9,]*) passed, ([1-9][0-9,]*) failed/‹count:\1› passed, ‹count:\2› failed/
s/^(    [A-Z]{3,4}[0-9]{3}  +)([1-9][0-9,]*)(  +)([1-9][0-9,]*)  /\1‹count:\2›\3‹count:\4›  /
s/^(  to confirm a fix, run )([1-9][0-9,]*)/\1‹count:\2›/

# The report of a violation: the line of the check in a bundled or generated scenario, and the size of the run.
s/^(  --> (scenarios|runs|regressions)\/[^ :]+:)([1-9][0-9]*)(:[0-9]+  check:)/\1‹count:\3›\4/
s/^(  Witness \([0-9]+ of )([1-9][0-9,]+)/\1‹count:\2›/
/^  First violated at / s/(event|checked|false) ([1-9]([0-9,]*[0-9])?)/\1 ‹count:\2›/g

# Simulated times in its witness, timeline and explanation. A multiple of 100 ms usually comes from the scenario.
/^  First violated at |^ {6}c[0-9][0-9']* +[0-9.]+ s |^ {4,5}[0-9.]+ s  / {
  s/ ([0-9]+\.[0-9]([1-9][0-9]|0[1-9])) s\b/ ‹time:\1› s/g
}
/^    [0-9]\. |^ {7}[^ ]/ s/(\(|returned at )([0-9]+\.[0-9]([1-9][0-9]|0[1-9]))([),])/\1‹time:\2›\4/g
