#pragma once

#include <span>
#include <string>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers {

/// The source of a read is the write that it observed. These sentinels stand for sources that are
/// not operations of the history. `kInitialSource` is the initial value.
inline constexpr OperationId kInitialSource = kNoNode;
inline constexpr OperationId kUnknownSource = kNoNode - 1;  ///< a write, or an uninformative read
inline constexpr OperationId kMissingSource = kNoNode - 2;  ///< no operation can have written it

/// An operation of a history or sub-history, with the write that it is assumed to have read from.
struct SessionMember {
  OperationId id = 0;
  OperationId source = kUnknownSource;
};

/// Returns the index of operation `id` in `members`, or `kNoNode` if it is absent.
/// REQUIRES: `members` is sorted by id.
std::uint32_t position_of(std::span<const SessionMember> members, OperationId id);

/// Computes the possible sources (the candidates for the wr relation) of each read in a register
/// history. A cas counts as a read too.
///
/// The candidates are the initial value, if it matches, and all writes of the same value to the
/// same key, at any time, because session models ignore real time. A later write by the reading
/// process is a candidate only if there is no other.
class SessionSources {
 public:
  /// REQUIRES: `history` outlives this object.
  SessionSources(const History& history, const Semantics& semantics);

  /// Returns the reason why the history cannot be checked, or an empty string if it can. A history
  /// is rejected if it has operations other than read, write and cas, or if a failed write that may
  /// have taken effect, at an unknown time, was observed. In that case no other method may be used.
  const std::string& refusal() const { return refusal_; }
  const History& history() const { return history_; }

  /// Returns all operations, each with its most plausible source.
  const std::vector<SessionMember>& all_members() const { return all_members_; }
  /// Like `all_members()`, but for the sub-history `ids`. A read keeps its source only if all its
  /// possible sources are in `ids`, so any explanation of the full history also explains the
  /// sub-history.
  /// REQUIRES: `ids` is sorted.
  std::vector<SessionMember> part(std::span<const OperationId> ids) const;

  /// `are_ambiguous()` returns true if any read has several possible sources. `is_ambiguous()`
  /// returns true if `member` has several and its source is not `kUnknownSource`.
  bool are_ambiguous() const { return are_ambiguous_; }
  bool is_ambiguous(const SessionMember& member) const {
    return member.source != kUnknownSource && is_ambiguous_[member.id];
  }
  /// Returns the possible sources of `read`, most plausible first: writes invoked before the read
  /// completed (latest first), then the initial value, then later writes. Stops adding writes once
  /// the result has `count_max` entries.
  std::vector<OperationId> candidates(OperationId read, std::size_t count_max = kNoNode) const;
  /// Returns the first failed write of the value that `read` observed, or `kNoNode` if there is
  /// none.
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
  std::vector<Written> written_;  // sorted; writes that may have taken effect
  std::vector<Written> failed_;   // sorted
  std::vector<SessionMember> all_members_;
  std::vector<bool> is_ambiguous_;  // by operation
  bool are_ambiguous_ = false;
};

}  // namespace ordeal::checkers
