#pragma once
// Detects that the data directory of a server was emptied, restored from a backup or taken from
// another cluster. Nothing in a directory can show that, so the other servers do.
//
// Each start of a server adds a random *generation* identifier to the history in its directory, as
// in DRBD. Servers exchange their histories when they connect, and each stores the latest
// generation of every other. A history that lacks the stored generation has lost data. A copy that
// was taken since the last start is not detected.

#include <cstdint>
#include <filesystem>
#include <vector>

#include "sim/real/codec.hpp"

namespace ordeal::sim::real {

class Generations {
 public:
  /// Reads the generations of server `self`, one of `servers`, from `directory`, which must be
  /// locked. If `is_rejoining`, the operator accepts that the directory may have lost data.
  /// Otherwise, throws SetupError if the file is damaged, or is missing while the directory has
  /// data.
  Generations(const std::filesystem::path& directory, NodeId self, std::size_t servers,
              bool is_rejoining);

  /// Adds a generation and blocks the thread until it is durable. Throws std::system_error.
  void begin();
  /// Adds the generations to a handshake.
  void describe(Hello& hello) const;
  /// Compares the handshake of the server `name` with the stored generations, and stores its latest
  /// one. Throws MalformedInput if its directory has lost data, SetupError if ours has, and
  /// std::system_error if the file cannot be written.
  void check(const Hello& hello, const std::string& name);

 private:
  bool load();
  std::string text() const;
  void save() const;
  [[noreturn]] void refuse(const std::string& problem) const;

  std::filesystem::path directory_;
  NodeId self_;
  bool is_rejoining_;
  std::vector<std::uint32_t> history_;  // Oldest first.
  std::vector<std::uint32_t> latest_;   // By server; 0 if it has never connected.
  std::vector<bool> is_foreign_;        // By server.
};

}  // namespace ordeal::sim::real
