#pragma once
// Computes load statistics of a recorded history, which indicate how strong the evidence for a
// verdict is.

#include <cstdint>

#include "checkers/history/history.hpp"

namespace ordeal::tools {

struct RecordingQuality {
  std::uint64_t operations = 0;
  std::uint64_t indeterminate = 0;    ///< indeterminate (info) operations
  std::uint64_t max_concurrency = 0;  ///< maximum number of concurrent operations
  std::int64_t length_ns = 0;
};

RecordingQuality measure_quality(const checkers::History& history);

}  // namespace ordeal::tools
