#pragma once

#include <span>
#include <string>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/history/history.hpp"
#include "checkers/models/semantics.hpp"

namespace ordeal::checkers {

// The source of a read, if it is not an operation of the history.
inline constexpr OperationId kInitialSource = kNoNode;
inline constexpr OperationId kUntoldSource = kNoNode - 1;   // the read says nothing, or is a write
inline constexpr OperationId kMissingSource = kNoNode - 2;  // no operation can have written it

// An operation of a history or of a part of it, with the write that it is taken to have read.
struct SessionMember {
  OperationId id = 0;
  OperationId source = kUntoldSource;
};

// The position of an operation among members with ascending ids; kNoNode if it is not there.
std::uint32_t position_of(std::span<const SessionMember> members, OperationId id);

// The possible sources of the reads in a register history: the initial value, and all writes of
// that value to that key, whenever they happened, as sessions know no real time. A later write of
// the reader itself counts only if there is no other source. A cas reads, too.
class SessionSources {
 public:
  // Requires: the history outlives it.
  SessionSources(const History& history, const Semantics& semantics);

  // If not empty: there are operations other than read, write and cas, or a failed write that may
  // have happened was observed, and it is unknown when. Nothing else may be used then.
  const std::string& refusal() const { return refusal_; }
  const History& history() const { return history_; }

  // All operations, each with its most plausible source.
  const std::vector<SessionMember>& whole() const { return whole_; }
  // The same for ascending ids. A read counts only if all its possible sources are among them, so
  // whatever explains the whole explains the part.
  std::vector<SessionMember> part(std::span<const OperationId> ids) const;

  // Whether some read has several possible sources; whether this member has, and counts.
  bool are_ambiguous() const { return are_ambiguous_; }
  bool is_ambiguous(const SessionMember& member) const {
    return member.source != kUntoldSource && is_ambiguous_[member.id];
  }
  // The possible sources of a read, the most plausible first: writes that began before it was over,
  // the latest first; the initial value; later writes.
  std::vector<OperationId> candidates(OperationId read, std::size_t count_max = kNoNode) const;
  // The first failed write of the value that was read; kNoNode if there is none.
  OperationId failed_write(OperationId read) const;

 private:
  struct Written {
    KeyId key{};
    Value value;
    OperationId id = 0;
    friend auto operator<=>(const Written&, const Written&) = default;
  };

  void refuse(OperationId id, const std::string& why);
  void find_sources();
  std::span<const Written> writes_of_value(const std::vector<Written>& all, OperationId read) const;

  const History& history_;
  Semantics semantics_;
  std::string refusal_;
  std::vector<Written> written_;  // ascending; they may have happened
  std::vector<Written> failed_;   // ascending
  std::vector<SessionMember> whole_;
  std::vector<bool> is_ambiguous_;  // by operation
  bool are_ambiguous_ = false;
};

}  // namespace ordeal::checkers
