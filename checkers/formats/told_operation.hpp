#pragma once

#include <array>
#include <optional>
#include <string>

#include "checkers/formats/reading.hpp"
#include "checkers/history/told_names.hpp"

namespace ordeal::checkers {

enum class Phase : std::uint8_t { kCall, kReturn };

// One operation as its recorder tells it, member by member; docs/reference/operations.md says how
// members are understood.
//
// Use: begin(), tell() for each member, settle(); the public fields then hold the operation.
class ToldOperation {
 public:
  explicit ToldOperation(ValuePool& pool) : forms_{pool} {}

  void begin(Place start);
  // Adds a member. If its value is an object (a list of pairs), adds the members of that which are
  // known instead.
  void tell(ToldName name, Value value, Place at, bool is_object = false);
  void settle();

  // A member that is not told is nil, and has the place of the operation.
  const Field& member(Told told) const { return members_[static_cast<std::size_t>(told)]; }
  bool has(Told told) const { return !member(told).value.is_nil(); }

  Place place;
  std::optional<Phase> phase;            // if the line is only a call or a return
  std::string function;                  // as our models call it; empty if a return does not say
  Value input, output;                   // the input of a cas is [from to]
  std::optional<Completion> completion;  // if the line says how it ended
  bool is_refused = false;  // it is a cas that failed because the value was another one

 private:
  Field& set(Told told) { return members_[static_cast<std::size_t>(told)]; }
  std::string word_of(Value value) const;
  bool tell_members(Value object, Side side, Place at);
  void tell_request(Value name, Value arguments, Place at);
  void settle_type();
  void settle_function();
  void settle_arguments();
  void settle_input();
  void settle_completion();
  void settle_output();

  Forms forms_;
  std::array<Field, static_cast<std::size_t>(Told::kNothing)> members_{};
  bool has_keys_ = false;  // some operation had a key
};

}  // namespace ordeal::checkers
