#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// The meaning of a `fail` completion.
enum class FailMeaning : std::uint8_t {
  never_happened,  ///< the operation did not and will not take effect
  in_doubt,        ///< the client may be wrong, so treat it as info
};

/// The information that a failed cas gives about the register's value.
enum class FailedCas : std::uint8_t {
  no_information,  ///< it can fail for any reason (Knossos, Jepsen)
  value_differed,  ///< the value differed at some point during the cas (Porcupine's etcd model)
};

/// The meaning of an ok read that returned nil.
enum class NilRead : std::uint8_t {
  value_was_nil,     ///< the value was nil
  matches_anything,  ///< the client did not learn the value (Knossos)
};

/// Whether a bank account may have a negative balance.
enum class NegativeBalance : std::uint8_t {
  allowed,    ///< transfers do not check the balance
  forbidden,  ///< a transfer that exceeds the balance fails (Jepsen)
};

/// Whether an acknowledged message may remain unpolled at the end of a Kafka-style history.
enum class UnseenMessages : std::uint8_t {
  allowed,    ///< a consumer may not have polled it yet
  forbidden,  ///< the workload polls until it has seen all messages (Jepsen)
};

/// Whether a total queue may deliver an element twice, or one read of a set return it twice.
enum class Duplicates : std::uint8_t {
  forbidden,
  allowed,  ///< at-least-once delivery (Jepsen)
};

/// Whether to assume a per-key ordering guarantee for rw-register transactions, as Elle's options
/// do. The resulting version order is trusted, not checked.
enum class KeyAssumption : std::uint8_t { no, yes };

/// The isolation levels at which process (session) order constrains register transactions. At those
/// levels, later reads within a transaction also never observe an older state, as in Biswas and
/// Enea's read committed.
enum class Sessions : std::uint8_t {
  bind_every_level,          ///< for session-only recorders: AWDIT, PolySI, Cobra, dbcop
  bind_causal_and_sessions,  ///< causal, strong-session and strong levels: Adya, Elle
};

/// The conventions on which existing checkers silently disagree, so that the same file can be
/// linearizable for one tool and not for another. Each convention is a named switch, and every
/// report records the switches in effect.
struct Semantics {
  /// The initial value of every key not listed in `initial_of_keys`.
  /// REQUIRES: a string or list value belongs to the history's pool.
  Value initial;
  const InitialValues* initial_of_keys = nullptr;  ///< the history's per-key values, or null
  bool is_initial_specified = true;  ///< if false, read_history() infers it from the first reads
  FailMeaning fail = FailMeaning::never_happened;
  FailedCas failed_cas = FailedCas::no_information;
  NilRead nil_read = NilRead::value_was_nil;
  NegativeBalance negative_balance = NegativeBalance::allowed;
  /// Whether a failed add or enqueue may have taken effect regardless of `fail`, as Jepsen assumes.
  FailMeaning failed_adds = FailMeaning::never_happened;
  Duplicates duplicates = Duplicates::forbidden;  ///< for `total-queue`
  UnseenMessages unseen_messages = UnseenMessages::allowed;
  Sessions sessions = Sessions::bind_every_level;     ///< for rw-register; list-append follows Elle
  KeyAssumption wfr_keys = KeyAssumption::yes;        ///< writes follow reads within a transaction
  KeyAssumption sequential_keys = KeyAssumption::no;  ///< each key's versions follow process order
  /// Whether each key's versions follow real-time order.
  KeyAssumption linearizable_keys = KeyAssumption::no;
  /// The switch "duplicates" sets this too. It is a separate field because the default differs:
  /// Jepsen allows duplicates in a queue, but not in a set.
  Duplicates set_duplicates = Duplicates::forbidden;
  /// The history's value pool, for models that inspect strings and lists. Not a switch.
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

/// Returns the switches for set and queue workloads: ("fail", ...) and ("failed-adds", ...).
std::vector<std::pair<std::string, std::string>> add_switches_of(const Semantics& semantics);

/// Returns the per-key ordering assumptions: ("wfr-keys", "yes"), ...
std::vector<std::pair<std::string, std::string>> key_switches_of(const Semantics& semantics);

/// Formats the initial values: "nil", or "nil, a=17, b=40" if some keys have their own.
std::string initial_text(const Semantics& semantics, const History& history);

/// Returns the general switches under their user-facing names: ("initial", "nil"), ("fail",
/// "never-happened"), ("failed-cas", "no-information"), ("nil-read", "nothing-there").
std::vector<std::pair<std::string, std::string>> switches_of(const Semantics& semantics,
                                                             const History& history);

/// Sets any switch except "initial". Returns false if the name or value is unknown.
bool set_switch(std::string_view name, std::string_view value, Semantics& semantics);

/// Returns the allowed values of any switch except "initial", with the default first. Empty for an
/// unknown name.
std::span<const std::string_view> switch_values(std::string_view name);

/// Returns true if this add or enqueue may have taken effect.
constexpr bool may_have_added(const Operation& operation, const Semantics& semantics) {
  return !operation.is_fail() || semantics.fail == FailMeaning::in_doubt ||
         semantics.failed_adds == FailMeaning::in_doubt;
}

/// How an operation participates in the search for a legal order.
enum class Participation : std::uint8_t {
  required,  ///< takes effect once between its invocation and its completion
  optional,  ///< takes effect once after its invocation, or never
  none,      ///< imposes no constraint
};

/// Returns the participation implied by the outcome alone. This is the default for models without
/// part().
constexpr Participation participation_by_outcome(const Operation& operation, FailMeaning fail) {
  if (operation.is_ok()) return Participation::required;
  if (operation.is_fail() && fail == FailMeaning::never_happened) return Participation::none;
  return Participation::optional;
}

}  // namespace ordeal::checkers
