#pragma once
// Defines the sources of the unique and the random numbers of a host. Programs see both, so the
// order of their use is a part of a run.

#include <cstdint>
#include <string>

#include "sim/core/hash.hpp"
#include "sim/process/object_bytes.hpp"

namespace ordeal::sim::process {

/// Yields 1, 2, 3 and so on.
class Sequence {
 public:
  std::uint64_t next() { return ++last_; }

 private:
  std::uint64_t last_ = 0;
};

/// The generator behind getrandom(2) and /dev/urandom.
class Entropy {
 public:
  void seed(std::uint64_t state) { state_ = state; }
  std::uint64_t bits() { return mix(state_ += 0x9e3779b97f4a7c15ULL); }
  std::string bytes(std::size_t count) {
    std::string out;
    while (out.size() < count) out += bytes_of(bits());
    out.resize(count);
    return out;
  }

 private:
  std::uint64_t state_ = 0;
};

}  // namespace ordeal::sim::process
