#pragma once

#include <span>
#include <string_view>

namespace ordeal::checkers {

/// Defines the violation and warning codes. Each entry gives a constant, the code, the anomaly's
/// name and its meaning, and expands to a constant here and an entry of violation_codes().
/// Transaction codes need no constants and are defined in codes.cpp.
#define ORDEAL_CODES_OF_OBJECTS(CODE)                                                             \
  CODE(kNotLinearizable, "LIN000", "not linearizable",                                            \
       "no order of the operations explains their results")                                       \
  CODE(kStaleRead, "LIN001", "stale read",                                                        \
       "a read returned a value that had already been overwritten")                               \
  CODE(kUnwrittenValue, "LIN002", "unwritten value",                                              \
       "a read returned a value that had not been written")                                       \
  CODE(kValueReappeared, "LIN003", "value came back",                                             \
       "a value was seen again after it had been overwritten (a write was lost, or applied "      \
       "twice)")                                                                                  \
  CODE(kImpossibleCas, "LIN004", "impossible cas",                                                \
       "a cas succeeded against a value that cannot have been current")                           \
  CODE(kElementNeverAdded, "LIN010", "element never added",                                       \
       "a returned element had not been added")                                                   \
  CODE(kElementDuplicated, "LIN011", "element twice",                                             \
       "an element was returned more often than it was added")                                    \
  CODE(kFalselyEmpty, "LIN012", "falsely empty", "a non-empty collection returned nothing")       \
  CODE(kElementOutOfOrder, "LIN013", "element out of order",                                      \
       "an element was returned in the wrong order")                                              \
  CODE(kElementMissing, "LIN014", "element missing", "a read omits a definitely present element") \
  CODE(kReadsDisagree, "LIN015", "reads disagree", "two reads are inconsistent in either order")  \
  CODE(kImpossibleSum, "LIN016", "impossible sum",                                                \
       "a counter read is outside the range of possible sums")                                    \
  CODE(kHeldTwice, "LIN017", "held twice", "a lock had two holders at the same time")

#define ORDEAL_CODES_OF_SESSIONS_AND_WORKLOADS(CODE)                                               \
  CODE(kSagaNotCompensated, "SAG001", "not compensated",                                           \
       "a saga ended as compensated, but one of its steps is still in effect")                     \
  CODE(kSagaLateStep, "SAG002", "step after its compensation",                                     \
       "a step took effect after its compensation had returned")                                   \
  CODE(kSagaMissingStep, "SAG003", "missing step",                                                 \
       "a saga ended as completed, but a required step did not take effect")                       \
  CODE(kSagaUndoneStep, "SAG004", "completed and undone",                                          \
       "a saga ended as completed, but a required step was compensated")                           \
  CODE(kSagaRepeatedEffect, "SAG005", "repeated effect",                                           \
       "a step or a compensation took effect twice")                                               \
  CODE(kSagaTwoResults, "SAG006", "two results", "one saga ended as completed and as compensated") \
  CODE(kSagaCompensationOrder, "SAG007", "compensation out of order",                              \
       "a step was compensated before a later step")                                               \
  CODE(kUnwrittenRegister, "SES001", "unwritten value", "a read saw a value never written")        \
  CODE(kFailedRegister, "SES002", "failed write seen", "a read saw a value whose write failed")    \
  CODE(kMissedOwnWrite, "SES003", "own write missed",                                              \
       "a process read a value older than its own write")                                          \
  CODE(kReadWentBack, "SES004", "read went back", "a process read an older value than before")     \
  CODE(kWritesReordered, "SES005", "writes reordered",                                             \
       "a process saw another's later write but missed an earlier one")                            \
  CODE(kCauseMissed, "SES006", "cause missed",                                                     \
       "a process saw a write but missed a value its writer had read")                             \
  CODE(kCausalCycle, "CAU001", "causal cycle", "a read causally precedes its own source")          \
  CODE(kOverwrittenRead, "CAU002", "overwritten value",                                            \
       "a read saw a value overwritten in its causal past")                                        \
  CODE(kInitialAfterWrite, "CAU003", "initial value",                                              \
       "a read saw the initial value despite a causally earlier write")                            \
  CODE(kCausalMemoryViolation, "CAU004", "no causal order",                                        \
       "no order of a process's causal past explains its reads")                                   \
  CODE(kConvergenceViolation, "CAU005", "no common order",                                         \
       "no single order of concurrent writes explains all reads")                                  \
  CODE(kPramViolation, "CAU006", "no order for a process",                                         \
       "no interleaving of the processes' writes explains its reads")                              \
  CODE(kNotSequential, "SEQ001", "not sequential",                                                 \
       "no total order that respects process order explains the reads")                            \
  CODE(kDiverged, "CVG001", "diverged", "after the last update, reads of one key differ")          \
  CODE(kValueNeverWritten, "CVG002", "value never written",                                        \
       "a read returned a value that no client wrote")                                             \
  CODE(kAllUpdatesLost, "CVG003", "lost updates",                                                  \
       "a final read returned nothing, although an update had succeeded")                          \
  CODE(kOverwrittenValueWins, "CVG004", "overwritten value wins",                                  \
       "a final read returned a value that a later write had replaced")                            \
  CODE(kBankWrongTotal, "BNK001", "wrong total",                                                   \
       "the balances in a read do not sum to the total (a transfer was partly visible, or money "  \
       "was created or lost)")                                                                     \
  CODE(kBankNegativeBalance, "BNK002", "negative balance", "an account balance is below zero")     \
  CODE(kBankNilBalance, "BNK003", "nil balance", "a read found no balance in an account")          \
  CODE(kBankUnexpectedAccount, "BNK004", "unexpected account", "a read shows an unknown account")  \
  CODE(kSetLostElement, "SET001", "lost element",                                                  \
       "an element was in the set, then disappeared from all later reads")                         \
  CODE(kSetUnexpectedElement, "SET002", "unexpected element",                                      \
       "an element was read but had not been added")                                               \
  CODE(kSetFailedElement, "SET003", "failed element",                                              \
       "an element was read although its add failed")                                              \
  CODE(kSetDuplicateElement, "SET004", "duplicate element", "one read returned it more than once") \
  CODE(kSetStaleElement, "SET005", "stale element",                                                \
       "an element was in the set, but a later read missed it")                                    \
  CODE(kSetNeverRead, "SET006", "never read", "an add succeeded, but no read followed it")         \
  CODE(kSetAddLost, "SET007", "add lost",                                                          \
       "a read missed an element although no remove can have cancelled its add")                   \
  CODE(kSetRemoveLost, "SET008", "remove lost",                                                    \
       "a read returned an element although all its adds were cancelled")                          \
  CODE(kCounterTooLow, "CNT001", "counter too low", "a read is below the minimum possible sum")    \
  CODE(kCounterTooHigh, "CNT002", "counter too high", "a read is above the maximum possible sum")  \
  CODE(kCounterNotANumber, "CNT003", "no number", "a counter read is not a number")                \
  CODE(kCounterNoSum, "CNT004", "no sum", "a read is not the sum of any possible set of adds")     \
  CODE(kQueueLostElement, "QUE001", "lost element", "an enqueued element was never dequeued")      \
  CODE(kQueueUnexpectedElement, "QUE002", "unexpected element",                                    \
       "a dequeued element was never enqueued")                                                    \
  CODE(kQueueFailedElement, "QUE003", "failed enqueue seen",                                       \
       "an element was dequeued although its enqueue failed")                                      \
  CODE(kQueueDuplicateElement, "QUE004", "duplicate element",                                      \
       "an element was dequeued more often than enqueued")                                         \
  CODE(kQueueFutureElement, "QUE005", "element from the future",                                   \
       "it was dequeued before it was enqueued")                                                   \
  CODE(kDuplicateId, "UID001", "duplicate id", "two operations got the same id")                   \
  CODE(kIdWentBack, "UID002", "id went back", "an id is smaller than one generated before")        \
  CODE(kWrongEcho, "ECH001", "wrong echo", "a response differs from its request")                  \
  CODE(kMutexHeldTwice, "MTX001", "held twice", "two processes held the lock at once")             \
  CODE(kMutexStaleHolder, "MTX002", "stale holder",                                                \
       "a write was accepted after one with a greater token")                                      \
  CODE(kMutexStaleToken, "MTX003", "stale token",                                                  \
       "a fencing token is no greater than one given before")                                      \
  CODE(kMutexTokenTwice, "MTX004", "token given twice", "two acquires got one fencing token")      \
  CODE(kMutexReleasedUnheld, "MTX005", "released unheld",                                          \
       "a process released a lock that it did not hold")                                           \
  CODE(kTooManyHolders, "SMP001", "too many holders",                                              \
       "more permits were held at once than the semaphore has")                                    \
  CODE(kRateExceeded, "RAT001", "rate exceeded",                                                   \
       "more permits were granted in an interval than the limit allows")                           \
  CODE(kLongFork, "FRK001", "long fork", "two reads saw two writes in opposite orders")            \
  CODE(kCausalReverse, "CRV001", "causal reverse",                                                 \
       "a read saw a write but missed one that completed before it began")                         \
  CODE(kSequentialInserts, "SQI001", "rows out of order",                                          \
       "a read saw a row but missed an earlier row of the same process")                           \
  CODE(kWriteSkew, "SKW001", "write skew", "two mutually exclusive inserts both succeeded")        \
  CODE(kSplitDecision, "ACM001", "split decision", "one transaction was committed and aborted")    \
  CODE(kCommitDespiteNo, "ACM002", "commit despite a no", "a participant had voted against")       \
  CODE(kCommitBeforeVote, "ACM003", "commit before a vote", "a participant had not been asked")    \
  CODE(kKafkaLostWrite, "KFK001", "lost write",                                                    \
       "an acknowledged message was never polled, although later ones were")                       \
  CODE(kKafkaInconsistentOffset, "KFK002", "inconsistent offset", "one offset held two messages")  \
  CODE(kKafkaDuplicate, "KFK003", "duplicate", "one message is at two offsets")                    \
  CODE(kKafkaUnsent, "KFK004", "unsent message", "a polled message had not been sent")             \
  CODE(kKafkaFailedSend, "KFK005", "failed send seen",                                             \
       "a message was polled whose send had failed")                                               \
  CODE(kKafkaPollBack, "KFK006", "nonmonotonic poll", "a consumer's offset did not advance")       \
  CODE(kKafkaInternalPollBack, "KFK007", "internal nonmonotonic poll",                             \
       "a poll's offsets went back")                                                               \
  CODE(kKafkaPollSkip, "KFK008", "poll skip", "a consumer skipped messages")                       \
  CODE(kKafkaInternalPollSkip, "KFK009", "internal poll skip", "one poll skipped messages")        \
  CODE(kKafkaSendBack, "KFK010", "nonmonotonic send",                                              \
       "a later message of a producer got a smaller offset")                                       \
  CODE(kKafkaInternalSendBack, "KFK011", "internal nonmonotonic send",                             \
       "a later message in a transaction got a smaller offset")                                    \
  CODE(kKafkaUnseen, "KFK012", "unseen",                                                           \
       "an acknowledged message at the end of the log was never polled")                           \
  CODE(kKafkaPrecommittedRead, "KFK013", "precommitted read",                                      \
       "a transaction polled its own uncommitted send")                                            \
  CODE(kKafkaCycle, "KFK014", "circular information flow",                                         \
       "operations polled from each other in a cycle")                                             \
  CODE(kWatchGap, "WCH001", "missed event", "a watch skipped a change of a watched key")           \
  CODE(kWatchDuplicate, "WCH002", "duplicate event",                                               \
       "a watch delivered an event twice, or one from before its start revision")                  \
  CODE(kWatchOutOfOrder, "WCH003", "event out of order",                                           \
       "a watch delivered an event after it had passed that revision")                             \
  CODE(kWatchUnexpectedEvent, "WCH004", "unexpected event",                                        \
       "a watch delivered a change that was not made, or not watched")                             \
  CODE(kWatchConflict, "WCH005", "conflicting revision", "one key had two values at one revision") \
  CODE(kWatchAppliedTwice, "WCH006", "applied twice", "one change appears at two revisions")       \
  CODE(kWatchRevisionWentBack, "WCH007", "revision went back",                                     \
       "a change got a revision that had been reached before it began")                            \
  CODE(kLeaseRevived, "LSE001", "revived lease", "a lease was used after it had ended")            \
  CODE(kLeaseKeySurvived, "LSE002", "surviving key", "a key was read after its lease had ended")   \
  CODE(kLeaseStaleRenewal, "LSE003", "stale renewal",                                              \
       "a lease was renewed or reported alive after it had ended")                                 \
  CODE(kLeaseExpiredEarly, "LSE004", "early expiry",                                               \
       "a lease ended before its time to live had passed")                                         \
  CODE(kLeasePhantom, "LSE005", "phantom", "a lease or its key was found that nothing created")    \
  CODE(kTooLittleEvidence, "EVD001", "too little evidence",                                        \
       "the history says nothing about an operation")

#define ORDEAL_CODE_CONSTANT(constant, code, name, meaning) \
  inline constexpr std::string_view constant = code;
ORDEAL_CODES_OF_OBJECTS(ORDEAL_CODE_CONSTANT)
ORDEAL_CODES_OF_SESSIONS_AND_WORKLOADS(ORDEAL_CODE_CONSTANT)
#undef ORDEAL_CODE_CONSTANT

/// Describes one violation or warning code.
struct CodeSpec {
  std::string_view code;
  std::string_view title;         ///< "stale read: a read returned ..."
  std::string_view name = title;  ///< "stale read"
};

/// Returns all violation and warning codes.
std::span<const CodeSpec> violation_codes();

/// Return the entry for `code` and its title, respectively.
/// REQUIRES: `code` is a known code.
const CodeSpec& code_spec(std::string_view code);
std::string_view title_of(std::string_view code);

}  // namespace ordeal::checkers
