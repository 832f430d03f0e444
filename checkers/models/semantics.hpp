#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/history/history.hpp"

namespace ordeal::checkers {

// What `fail` says about an operation.
enum class FailMeaning : std::uint8_t {
  kNeverHappened,  // it did not and will not take effect
  kInDoubt,        // the client may be wrong: the operation counts as info
};

// What a failed cas says about the value that it met.
enum class FailedCas : std::uint8_t {
  kNoInformation,  // nothing: it can fail for any reason (Knossos, Jepsen)
  kValueDiffered,  // at some moment of the cas the value differed (Porcupine's etcd model)
};

// What an ok read of nil means.
enum class NilRead : std::uint8_t {
  kNothingThere,     // the value was nil
  kMatchesAnything,  // the client did not learn the value (Knossos)
};

// Whether a bank account may have a negative balance.
enum class NegativeBalance : std::uint8_t {
  kAllowed,    // transfers do not check the balance
  kForbidden,  // a transfer that exceeds the balance fails (Jepsen)
};

// Whether an acknowledged message may remain unpolled at the end of a history of logs.
enum class UnseenMessages : std::uint8_t {
  kAllowed,    // a consumer may have been about to poll it
  kForbidden,  // the workload polls until it has seen all messages (Jepsen)
};

// Whether a total queue may deliver an element twice, or one read of a set return it twice.
enum class Duplicates : std::uint8_t {
  kForbidden,
  kAllowed,  // at-least-once delivery (Jepsen)
};

// Whether each key of rw-register transactions is assumed to keep an order by itself. The resulting
// order of versions is believed, not checked (Elle's switches).
enum class Assumed : std::uint8_t { kNo, kYes };

// At which levels of isolation process order binds transactions on registers. Where it does, later
// reads of one transaction never see an older state either (Biswas and Enea's read committed).
enum class Sessions : std::uint8_t {
  kBindEveryLevel,         // for recorders that know only sessions: AWDIT, PolySI, Cobra, dbcop
  kBindCausalAndSessions,  // causal, strong-session and strong levels: Adya, Elle
};

// The conventions in which checkers silently differ: one file can be linearizable to one and not to
// another. Each convention is a switch with a name, and every report records them.
struct Semantics {
  // The initial value of all keys that `initial_of_keys` does not name. Requires: a string or list
  // is from the history's pool.
  Value initial;
  const InitialValues* initial_of_keys = nullptr;  // the history's own, if it has any
  bool is_initial_told = true;  // if false, read_history() infers it from the first reads
  FailMeaning fail = FailMeaning::kNeverHappened;
  FailedCas failed_cas = FailedCas::kNoInformation;
  NilRead nil_read = NilRead::kNothingThere;
  NegativeBalance negative_balance = NegativeBalance::kAllowed;
  // Whether a failed add or enqueue may have happened even if `fail` says no; so Jepsen has it.
  FailMeaning failed_adds = FailMeaning::kNeverHappened;
  Duplicates duplicates = Duplicates::kForbidden;  // of a total queue
  UnseenMessages unseen_messages = UnseenMessages::kAllowed;
  Sessions sessions = Sessions::kBindEveryLevel;  // for rw-register; list-append follows Elle
  Assumed wfr_keys = Assumed::kYes;               // a transaction's read precedes its later write
  Assumed sequential_keys = Assumed::kNo;         // the versions of a key keep process order
  Assumed linearizable_keys = Assumed::kNo;       // the versions of a key keep real-time order
  // The switch "duplicates" sets this too. It is a separate field because the default differs:
  // Jepsen allows duplicates in a queue, but not in a set.
  Duplicates set_duplicates = Duplicates::kForbidden;
  // Not a switch: the pool of the history, for models that look into strings and lists.
  const ValuePool* values = nullptr;

  Value initial_of(KeyId key) const {
    return initial_of_keys == nullptr ? initial : found_in(initial_of_keys->by_id, key);
  }
  Value initial_of(Value key) const {
    return initial_of_keys == nullptr ? initial : found_in(initial_of_keys->by_key, key);
  }

 private:
  template <class Key>
  Value found_in(const std::map<Key, Value>& own, Key key) const {
    const auto known = own.find(key);
    return known == own.end() ? initial : known->second;
  }
};

// The switches of workloads of sets and queues: ("fail", ...) and ("failed-adds", ...).
std::vector<std::pair<std::string, std::string>> add_switches_of(const Semantics& semantics);

// The assumptions about keys: ("wfr-keys", "yes"), ...
std::vector<std::pair<std::string, std::string>> key_switches_of(const Semantics& semantics);

// The initial values: "nil", or "nil, a=17, b=40" if some keys differ.
std::string initial_text(const Semantics& semantics, const History& history);

// The switches by the names that users write and reports show: ("initial", "nil"), ("fail",
// "never-happened"), ("failed-cas", "no-information"), ("nil-read", "nothing-there").
std::vector<std::pair<std::string, std::string>> switches_of(const Semantics& semantics,
                                                             const History& history);

// Sets any switch but "initial". Returns false if there is no such switch or value.
bool set_switch(std::string_view name, std::string_view value, Semantics& semantics);

// The values of any switch but "initial", its default first; empty for an unknown name.
std::span<const std::string_view> switch_values(std::string_view name);

// Whether the element of this add or enqueue may be in the set or queue.
constexpr bool may_have_added(const Operation& operation, const Semantics& semantics) {
  return !operation.is_fail() || semantics.fail == FailMeaning::kInDoubt ||
         semantics.failed_adds == FailMeaning::kInDoubt;
}

// How an operation takes part in a search for a legal order.
enum class Part : std::uint8_t {
  kRequired,  // takes effect once between its invocation and its completion
  kOptional,  // takes effect once after its invocation, or never
  kNone,      // constrains nothing
};

// The part that follows from the outcome alone, for models without rules of their own.
constexpr Part part_by_completion(const Operation& operation, FailMeaning fail) {
  if (operation.is_ok()) return Part::kRequired;
  if (operation.is_fail() && fail == FailMeaning::kNeverHappened) return Part::kNone;
  return Part::kOptional;
}

}  // namespace ordeal::checkers
