#pragma once
// Provides all randomness in a simulation as named decisions. A decision is one random choice. Its
// name is built from stable parts (node, object, purpose, sequence number), and its value is a
// keyed hash of (seed, name) unless an override specifies it. There is no shared PRNG stream, so
// making one decision never changes the value of another. Replay, shrinking, root-cause analysis
// (`blame`), forking and systematic search all depend on this.
//
// A name is a path such as `net/n1>n3/AppendEntries/17/delay`. It is represented by its 64-bit
// hash, and the text is built only when needed, e.g. to list decisions. Among n names, the
// probability of a hash collision is below n^2 / 2^65: about 1 in 10^5 for a long run of 10^7
// decisions. A collision only gives two decisions the same value.

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/distribution.hpp"
#include "sim/core/hash.hpp"

namespace ordeal::sim {

/// A component of a decision name, hashed at compile time. Use it for components that recur with
/// every message.
struct NamePart {
  std::string_view text;
  std::uint64_t hash;
  consteval NamePart(const char* part) : text(part), hash(hash_bytes(part)) {}  // NOLINT: a literal
  /// Makes a component from text that is known only at run time and outlives the World.
  constexpr explicit NamePart(const std::string& part) : text(part), hash(hash_bytes(part)) {}
};

/// The name of a decision, stored as a hash that is computed one path component at a time.
class Name {
 public:
  constexpr Name() = default;
  constexpr explicit Name(std::string_view root) : Name(Name() / root) {}
  static constexpr Name from_key(std::uint64_t key) {
    Name name;
    name.key_ = key;
    return name;
  }

  /// Returns this name extended by one component. A component of decimal digits hashes like the
  /// corresponding integer, so that parse() reproduces the name from its text.
  constexpr Name operator/(std::string_view part) const {
    if (is_number(part)) {
      std::uint64_t number = 0;
      for (const char digit : part) number = number * 10 + static_cast<std::uint64_t>(digit - '0');
      return *this / number;
    }
    return from_key(fold(key_, hash_bytes(part)));
  }
  constexpr Name operator/(NamePart part) const { return from_key(fold(key_, part.hash)); }
  constexpr Name operator/(const char* part) const { return *this / std::string_view(part); }
  constexpr Name operator/(std::uint64_t number) const {
    return from_key(fold(key_, number ^ 0xa5a5a5a5a5a5a5a5ULL));
  }

  /// Returns the name for a path such as "n2/random/election_timeout/5".
  static constexpr Name parse(std::string_view text) {
    Name name;
    while (true) {
      const std::size_t slash = text.find('/');
      name = name / text.substr(0, slash);
      if (slash == std::string_view::npos) return name;
      text.remove_prefix(slash + 1);
    }
  }

  constexpr std::uint64_t key() const { return key_; }
  constexpr bool operator==(const Name&) const = default;

 private:
  static constexpr bool is_number(std::string_view part) {
    if (part.empty() || part.size() > 20 || (part[0] == '0' && part.size() > 1)) return false;
    if (part.size() == 20 && part > "18446744073709551615") return false;
    for (const char c : part) {
      if (c < '0' || c > '9') return false;
    }
    return true;
  }

  std::uint64_t key_ = 0;
};

/// Maps decision names to values that replace the hashed ones. Both are text, e.g.
/// {"faults/2/happens", "false"}.
using Overrides = std::map<std::string, std::string>;

/// Selects how decisions without an override get their values.
enum class Randomness : std::uint8_t {
  drawn,  ///< Derived from the seed.
  /// Fixed, regardless of the seed: an event happens only if it is more likely than not, a duration
  /// is the middle of its distribution, and a choice takes the first option.
  none,
};

/// A decision made during a run, as listed by `sim run --decisions`.
struct DecisionRecord {
  std::string name;
  std::string value;
  /// True if the value came from an override, or if a use_input_bytes() byte made it differ from
  /// the seed's value.
  bool overridden = false;
};

/// An override whose value is invalid for its decision.
struct BadOverride {
  std::string name;
  std::string value;
  std::string expected;  ///< E.g. "a duration such as 5ms" or "true or false".
};

/// Computes the decisions of one run. Owns its overrides. Values do not depend on time or, except
/// after use_input_bytes(), on the order of the calls.
class Decisions {
 public:
  explicit Decisions(std::uint64_t seed, const Overrides& overrides = {},
                     Randomness randomness = Randomness::drawn);

  std::uint64_t seed() const { return seed_; }
  /// Uses `seed` and `randomness` for all later decisions, even if the mode was Randomness::none
  /// until now. Overrides remain in effect.
  void reseed(std::uint64_t seed, Randomness randomness = Randomness::drawn);
  /// Supplies input bytes for the next decisions that have more than one possible value, one byte
  /// per decision in call order. A byte of 0 selects the shortest duration, the first choice, or
  /// that an unlikely event does not happen. The seed provides the low-order bits of these
  /// decisions, and all decisions after the bytes run out.
  /// REQUIRES: `bytes` stays valid until it has been consumed.
  void use_input_bytes(std::span<const std::uint8_t> bytes);

  /// Returns the 64 uniformly distributed bits for `name`. Unlike the typed methods below, ignores
  /// overrides and Randomness::none.
  std::uint64_t bits(Name name) const { return mix(seed_key_ ^ name.key()); }

  /// Returns true with the given probability. Here and below, `text` is a callable that returns the
  /// name as a string; it is called only when the string is needed.
  template <class Text>
  bool chance(Name name, Probability probability, const Text& text) {
    if (fast_path_) [[likely]]
      return probability.holds(bits(name));
    if (needs_no_text(name)) return draw_randomly(name, probability);
    return chance_slow_path(name, probability, text());
  }
  /// Returns a sample from `distribution`.
  template <class Text>
  Duration duration(Name name, const Distribution& distribution, const Text& text) {
    if (fast_path_) [[likely]]
      return distribution.sample(bits(name));
    if (needs_no_text(name)) return draw_randomly(name, distribution);
    return duration_slow_path(name, distribution, text());
  }
  /// Returns a uniform integer in [0, count). An override outside that range is reported by bad().
  /// REQUIRES: count > 0.
  template <class Text>
  std::uint64_t index(Name name, std::uint64_t count, const Text& text) {
    if (fast_path_) [[likely]]
      return below(bits(name), count);
    if (needs_no_text(name)) return draw_randomly(name, count);
    return index_slow_path(name, count, text());
  }
  /// Returns the index of one of `choices`. Listings and overrides use the text of the choice, not
  /// its index.
  /// REQUIRES: `choices` is not empty.
  std::size_t choice(Name name, const std::vector<std::string>& choices, const std::string& text);

  /// Returns true if there are any overrides. Callers must then evaluate even zero-probability
  /// decisions, because an override may force them.
  bool has_overrides() const { return !overrides_.empty(); }
  /// Returns true if every decision can currently be computed by hashing alone (the fast path).
  bool is_fast_path() const { return fast_path_; }

  /// Starts recording decisions. records() returns them in the order they were made.
  void start_recording();
  const std::vector<DecisionRecord>& records() const { return records_; }

  /// Returns the sorted names of the overrides that no decision has used so far. They are probably
  /// misspelled, or the run no longer reaches them.
  std::vector<std::string> unused() const;
  /// Returns the overrides whose values were invalid. The hashed value was used instead.
  const std::vector<BadOverride>& bad() const { return bad_; }

 private:
  struct OverrideEntry {
    std::string name;
    std::string value;
    bool used = false;
  };

  /// Returns true if the decision is neither overridden nor being recorded.
  bool needs_no_text(Name name) const { return !recording_ && !overrides_.contains(name.key()); }
  void update_fast_path() {
    fast_path_ = overrides_.empty() && randomness_ == Randomness::drawn && !recording_ &&
                 input_bytes_.empty();
  }
  // Computes a decision that has no override: from the next input byte if one is left, otherwise
  // from the seed.
  bool draw_randomly(Name name, Probability probability) {
    if (input_bytes_.empty() || !probability.is_uncertain()) return by_seed(name, probability);
    return probability.holds(~next_input_bits(name));
  }
  Duration draw_randomly(Name name, const Distribution& distribution) {
    const bool is_uncertain = distribution.kind != Distribution::Kind::constant;
    if (input_bytes_.empty() || !is_uncertain) return by_seed(name, distribution);
    return distribution.sample(next_input_bits(name));
  }
  std::uint64_t draw_randomly(Name name, std::uint64_t count) {
    if (input_bytes_.empty() || count == 1) return by_seed(name, count);
    return below(next_input_bits(name), count);
  }
  bool by_seed(Name name, Probability probability) const {
    return randomness_ == Randomness::none ? probability.is_likely()
                                           : probability.holds(bits(name));
  }
  Duration by_seed(Name name, const Distribution& distribution) const {
    return randomness_ == Randomness::none ? distribution.middle()
                                           : distribution.sample(bits(name));
  }
  std::uint64_t by_seed(Name name, std::uint64_t count) const {
    return randomness_ == Randomness::none ? 0 : below(bits(name), count);
  }
  std::uint64_t next_input_bits(Name name);
  bool chance_slow_path(Name name, Probability probability, std::string text);
  Duration duration_slow_path(Name name, const Distribution& distribution, std::string text);
  std::uint64_t index_slow_path(Name name, std::uint64_t count, std::string text);
  const std::string* find_override(Name name);
  void reject_override(const std::string& name, const std::string& value, std::string expected);
  void record_decision(std::string name, std::string value, bool overridden);

  std::uint64_t seed_ = 0;
  std::uint64_t seed_key_ = 0;
  Randomness randomness_ = Randomness::drawn;
  bool fast_path_ = true;
  bool recording_ = false;
  std::span<const std::uint8_t> input_bytes_;  // Input bytes not yet consumed.
  std::map<std::uint64_t, OverrideEntry> overrides_;
  std::vector<DecisionRecord> records_;
  std::vector<BadOverride> bad_;
};

}  // namespace ordeal::sim
