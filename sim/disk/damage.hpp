#pragma once
// Describes damage that a program has detected in one of its files.

#include <cstdint>
#include <string>

namespace ordeal::sim {

/// The first place at which a file differs from the synced contents.
struct Damage {
  std::uint64_t offset = 0;
  std::string problem;  ///< E.g. "a checksum does not match".

  bool operator==(const Damage&) const = default;
};

/// The reaction of a program to a damaged file.
enum class DamageResponse : std::uint8_t {
  stop,    ///< The program ends without changing the file.
  repair,  ///< The program restores the data from another copy.
};

/// A report from Node::report_damage().
struct DamagedFile {
  std::string name;  ///< Includes the name of the component, if any.
  Damage damage;
  DamageResponse response = DamageResponse::stop;

  /// Returns e.g. "the file log is damaged at offset 96: a checksum does not match".
  std::string text() const {
    return "the file " + name + " is damaged at offset " + std::to_string(damage.offset) + ": " +
           damage.problem;
  }
  bool operator==(const DamagedFile&) const = default;
};

}  // namespace ordeal::sim
