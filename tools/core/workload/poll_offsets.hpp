#pragma once
// Tracks how far a client of an external system has read each log.

#include <cstdint>
#include <map>
#include <string>

#include "protocols/api/client.hpp"

namespace ordeal::tools {

/// The next offset of each log. Both functions ignore operations other than `poll`.
class PollOffsets {
 public:
  /// Makes `operation` start at the next offset of its log.
  void seek(protocols::Operation& operation) {
    if (operation.function == protocols::Function::poll) operation.value = next_[operation.key];
  }

  /// Moves past the records that `operation` has returned, if it succeeded.
  void advance(const protocols::Operation& operation, const protocols::Outcome& outcome) {
    if (operation.function == protocols::Function::poll &&
        outcome.type == protocols::OutcomeType::ok && !outcome.parts.empty())
      next_[operation.key] = outcome.parts.back().front() + 1;
  }

 private:
  std::map<std::string, std::int64_t> next_;
};

}  // namespace ordeal::tools
