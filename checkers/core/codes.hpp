#pragma once

#include <span>
#include <string_view>

namespace ordeal::checkers {

// Defines the violation and warning codes. Each entry gives a constant, the code, the anomaly's
// name and its meaning, and expands to a constant here and an entry of violation_codes().
// Transaction codes need no constants and are defined in codes.cpp.
#define ORDEAL_CODES_OF_OBJECTS(CODE)                                                              \
  CODE(kNotLinearizable, "LIN000", "not linearizable",                                             \
       "no order of the operations explains what they returned")                                   \
  CODE(kStaleRead, "LIN001", "stale read",                                                         \
       "a read returned a value that had already been overwritten")                                \
  CODE(kUnwrittenValue, "LIN002", "unwritten value",                                               \
       "a read returned a value that nobody had written")                                          \
  CODE(kValueCameBack, "LIN003", "value came back",                                                \
       "a value was seen again after it had been overwritten (a write was lost, or applied "       \
       "twice)")                                                                                   \
  CODE(kImpossibleCas, "LIN004", "impossible cas",                                                 \
       "a cas succeeded against a value that cannot have been current")                            \
  CODE(kElementFromNowhere, "LIN010", "element from nowhere",                                      \
       "something came out that nobody had put there")                                             \
  CODE(kElementTwice, "LIN011", "element twice",                                                   \
       "something came out more often than it was put there")                                      \
  CODE(kEmptyWithSomething, "LIN012", "empty with something inside",                               \
       "nothing was returned although something was there")                                        \
  CODE(kOutOfTurn, "LIN013", "out of turn",                                                        \
       "what came out, or stands first, was not what was next")                                    \
  CODE(kElementMissing, "LIN014", "element missing", "a read lacks what was certainly there")      \
  CODE(kReadsDisagree, "LIN015", "reads disagree", "of two reads, neither can be the earlier one") \
  CODE(kImpossibleSum, "LIN016", "impossible sum",                                                 \
       "a counter was read below or above what can have been added")                               \
  CODE(kHeldTwice, "LIN017", "held twice", "a lock was given to two holders at a time")

#define ORDEAL_CODES_OF_SESSIONS_AND_WORKLOADS(CODE)                                               \
  CODE(kUnwrittenRegister, "SES001", "unwritten value", "a read saw a value that nobody wrote")    \
  CODE(kFailedRegister, "SES002", "failed write seen", "a read saw a value whose write failed")    \
  CODE(kMissedOwnWrite, "SES003", "own write missed",                                              \
       "a process read something older than what it had written")                                  \
  CODE(kReadWentBack, "SES004", "read went back",                                                  \
       "a process read something older than what it had read")                                     \
  CODE(kWritesReordered, "SES005", "writes reordered",                                             \
       "a process saw a later write of another, and missed an earlier one")                        \
  CODE(kCauseMissed, "SES006", "cause missed",                                                     \
       "a process saw a write, and missed what its writer had read")                               \
  CODE(kCausalityCircle, "CAU001", "causality circle", "something was read before it was written") \
  CODE(kOverwrittenRead, "CAU002", "overwritten value",                                            \
       "a read saw a value that it depends on the overwriting of")                                 \
  CODE(kInitialAfterWrite, "CAU003", "initial value",                                              \
       "a read saw nothing although it depends on a write of that key")                            \
  CODE(kCausalMemoryViolation, "CAU004", "no causal order",                                        \
       "no order of all that a process knows explains what it read")                               \
  CODE(kConvergenceViolation, "CAU005", "no common order",                                         \
       "no one order of concurrent writes explains what all read")                                 \
  CODE(kPramViolation, "CAU006", "no order for a process",                                         \
       "no merging of the processes' writes explains what it read")                                \
  CODE(kNotSequential, "SEQ001", "not sequential",                                                 \
       "no order that keeps that of every process explains what was read")                         \
  CODE(kDiverged, "CVG001", "diverged", "after the last update, reads of one key differ")          \
  CODE(kBankWrongTotal, "BNK001", "wrong total",                                                   \
       "the balances of one read do not add up to what there is (a transfer was seen by half, "    \
       "money was made or lost)")                                                                  \
  CODE(kBankNegativeBalance, "BNK002", "negative balance", "an account holds less than nothing")   \
  CODE(kBankNilBalance, "BNK003", "nil balance", "a read found no balance in an account")          \
  CODE(kBankUnexpectedAccount, "BNK004", "unexpected account",                                     \
       "a read shows one that there is not")                                                       \
  CODE(kSetLostElement, "SET001", "lost element",                                                  \
       "it was in the set, and no read that began after some moment saw it")                       \
  CODE(kSetUnexpectedElement, "SET002", "unexpected element",                                      \
       "nobody had added it when it was read")                                                     \
  CODE(kSetFailedElement, "SET003", "failed element",                                              \
       "its add failed, and it was read all the same")                                             \
  CODE(kSetDuplicateElement, "SET004", "duplicate element", "one read returned it more than once") \
  CODE(kSetStaleElement, "SET005", "stale element",                                                \
       "it was in the set, and a read that began later did not see it")                            \
  CODE(kSetNeverRead, "SET006", "never read", "an add succeeded, and no later read could tell")    \
  CODE(kCounterTooLow, "CNT001", "counter too low", "less than what had been added for certain")   \
  CODE(kCounterTooHigh, "CNT002", "counter too high", "more than what can have been added")        \
  CODE(kCounterNotANumber, "CNT003", "no number", "a counter returned something else")             \
  CODE(kCounterNoSum, "CNT004", "no sum",                                                          \
       "a final read returned what no choice of the adds makes")                                   \
  CODE(kQueueLostElement, "QUE001", "lost element", "it was enqueued and never came out")          \
  CODE(kQueueUnexpectedElement, "QUE002", "unexpected element",                                    \
       "it came out, and nobody had enqueued it")                                                  \
  CODE(kQueueFailedElement, "QUE003", "failed enqueue seen",                                       \
       "it came out, and its enqueue had failed")                                                  \
  CODE(kQueueDuplicateElement, "QUE004", "duplicate element",                                      \
       "it came out more often than it was enqueued")                                              \
  CODE(kQueueFutureElement, "QUE005", "element from the future",                                   \
       "it came out before it was enqueued")                                                       \
  CODE(kDuplicateId, "UID001", "duplicate id", "one id was given to two")                          \
  CODE(kWrongEcho, "ECH001", "wrong echo", "a response differs from its request")                  \
  CODE(kMutexHeldTwice, "MTX001", "held twice", "two processes had the lock at one time")          \
  CODE(kMutexStaleHolder, "MTX002", "stale holder",                                                \
       "a write was let in although one with a greater token was")                                 \
  CODE(kMutexStaleToken, "MTX003", "stale token",                                                  \
       "a fencing token is no greater than one given before")                                      \
  CODE(kMutexTokenTwice, "MTX004", "token given twice", "two acquires got one fencing token")      \
  CODE(kMutexReleasedUnheld, "MTX005", "released unheld",                                          \
       "a process released a lock that it did not hold")                                           \
  CODE(kLongFork, "FRK001", "long fork", "two reads saw two writes in opposite orders")            \
  CODE(kCausalReverse, "CRV001", "causal reverse",                                                 \
       "a write was seen, and not one that was over before it began")                              \
  CODE(kSequentialInserts, "SQI001", "rows out of order",                                          \
       "one was seen, and not one that its process inserted before")                               \
  CODE(kWriteSkew, "SKW001", "write skew",                                                         \
       "of two inserts that exclude each other both succeeded")                                    \
  CODE(kSplitDecision, "ACM001", "split decision", "one transaction was committed and aborted")    \
  CODE(kCommitDespiteNo, "ACM002", "commit despite a no", "a participant had voted against")       \
  CODE(kCommitBeforeVote, "ACM003", "commit before a vote", "a participant had not been asked")    \
  CODE(kKafkaLostWrite, "KFK001", "lost write",                                                    \
       "a message was acknowledged, polls got beyond it, and nobody polled it")                    \
  CODE(kKafkaInconsistentOffset, "KFK002", "inconsistent offset", "one offset held two messages")  \
  CODE(kKafkaDuplicate, "KFK003", "duplicate", "one message is at two offsets")                    \
  CODE(kKafkaUnsent, "KFK004", "unsent message", "it was polled, and nobody had sent it")          \
  CODE(kKafkaFailedSend, "KFK005", "failed send seen",                                             \
       "a message was polled whose send had failed")                                               \
  CODE(kKafkaPollBack, "KFK006", "nonmonotonic poll", "a consumer went back, or stood still")      \
  CODE(kKafkaInternalPollBack, "KFK007", "internal nonmonotonic poll", "one poll went back")       \
  CODE(kKafkaPollSkip, "KFK008", "poll skip", "a consumer passed over messages")                   \
  CODE(kKafkaInternalPollSkip, "KFK009", "internal poll skip", "one poll passed over messages")    \
  CODE(kKafkaSendBack, "KFK010", "nonmonotonic send",                                              \
       "a later message of a producer got a smaller offset")                                       \
  CODE(kKafkaInternalSendBack, "KFK011", "internal nonmonotonic send",                             \
       "of one transaction a later message got a smaller offset")                                  \
  CODE(kKafkaUnseen, "KFK012", "unseen",                                                           \
       "an acknowledged message that nobody polled, at the end of the log")                        \
  CODE(kKafkaPrecommittedRead, "KFK013", "precommitted read",                                      \
       "a transaction polled what it had sent itself")                                             \
  CODE(kKafkaCycle, "KFK014", "circular information flow",                                         \
       "operations polled from each other in a circle")                                            \
  CODE(kTooLittleEvidence, "EVD001", "too little evidence",                                        \
       "the history says nothing about an operation")

#define ORDEAL_CODE_CONSTANT(constant, code, name, meaning) \
  inline constexpr std::string_view constant = code;
ORDEAL_CODES_OF_OBJECTS(ORDEAL_CODE_CONSTANT)
ORDEAL_CODES_OF_SESSIONS_AND_WORKLOADS(ORDEAL_CODE_CONSTANT)
#undef ORDEAL_CODE_CONSTANT

// Describes one violation or warning code.
struct CodeSpec {
  std::string_view code;
  std::string_view title;      // "stale read: a read returned ..."
  std::string_view name = {};  // "stale read"; for transactions, see transactions/anomaly.cpp
};

// Returns all violation and warning codes.
std::span<const CodeSpec> violation_codes();

// Return the entry for `code` and its title, respectively.
// REQUIRES: `code` is a known code.
const CodeSpec& row_of_code(std::string_view code);
std::string_view title_of(std::string_view code);

}  // namespace ordeal::checkers
