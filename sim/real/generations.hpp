#pragma once
// Detects that the data directory of a server was emptied, restored from a backup or taken from
// another cluster. Nothing in a directory can show that, so the other servers do.
//
// Each start of a server adds a random *generation* identifier to the history in its directory, as
// in DRBD, and records the Directory::position() at which the previous generation ended. Servers
// exchange their histories when they connect, and announce their positions while they run. Each
// stores the latest generation and position of every other. A directory has lost data if its
// history lacks that generation, or if the generation ended before that position.

#include <cstdint>
#include <vector>

#include "sim/real/codec.hpp"

namespace ordeal::sim::real {

class Directory;

class Generations {
 public:
  /// Reads the generations of server `self`, one of `servers`, from `directory`, which must outlive
  /// this object. If `is_rejoining`, the operator accepts that the directory may have lost data.
  /// Otherwise, throws SetupError if the file is damaged, or is missing while the directory has
  /// data. REQUIRES: the program has not used `directory` yet.
  Generations(Directory& directory, NodeId self, std::size_t servers, bool is_rejoining);

  /// Adds a generation and blocks the thread until it is durable. Throws std::system_error.
  void begin();
  /// Adds the generations to a handshake.
  void describe(Hello& hello) const;
  /// Compares the handshake of the server `name` with the stored generations, and stores its latest
  /// one. Throws MalformedInput if its directory has lost data, SetupError if ours has, and
  /// std::system_error if the file cannot be written.
  void check(const Hello& hello, const std::string& name);
  /// Returns true if this server has ever accepted the handshake of another.
  bool knows_a_peer() const;
  /// Returns this server's generation and its present position. REQUIRES: begin() has returned.
  Generation current() const;
  /// Stores the position that `server` has announced, unless it belongs to an earlier generation.
  /// Usually does not sync, so a power cut may lose it. Throws std::system_error.
  void observe(NodeId server, Generation announced);

 private:
  bool load();
  Generation known(std::uint32_t id) const;
  void set_counter(const std::string& name, std::uint64_t value);
  void save() const;
  [[noreturn]] void refuse(const std::string& problem) const;

  Directory& directory_;
  NodeId self_;
  bool is_rejoining_;
  std::vector<Generation> history_;  // Oldest first.
  // The ids, by server; 0 if it has never connected. The manifest has the positions.
  std::vector<std::uint32_t> latest_;
  std::vector<bool> is_foreign_;  // By server.
};

}  // namespace ordeal::sim::real
