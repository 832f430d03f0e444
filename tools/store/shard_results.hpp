#pragma once
// Indexes the run records that other machines produced with `sim run --shard`. The records stay in
// their files; only their offsets are kept in memory.

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/run/run_record.hpp"

namespace ordeal::tools {

/// The inputs of a run other than its seed. Runs with the same origin and seed are identical.
struct RunOrigin {
  std::string scenario_hash;
  std::string overrides;  ///< from the command line: "a=1 b=2"
  std::string version;    ///< version of `sim`

  auto operator<=>(const RunOrigin&) const = default;
};

/// Adds `origin` to a run's JSON line, making the line self-contained.
void add_origin(const RunOrigin& origin, Json& line);

class ShardResults {
 public:
  /// Indexes a file of run records, or all *.jsonl files under a directory. A truncated last line
  /// is ignored. Returns an error message, or an empty string on success.
  std::string add(const std::filesystem::path& file_or_folder);

  /// Returns true if any indexed run has this origin.
  bool has(const RunOrigin& origin) const { return runs_.contains(origin); }
  /// Returns the record of that run, or nullopt if it is not indexed. Throws std::runtime_error if
  /// its file has changed since it was indexed.
  std::optional<RunRecord> find(const RunOrigin& origin, std::uint64_t seed) const;

 private:
  struct Location {
    std::size_t file = 0;  // index into files_
    std::uint64_t begin = 0;
  };

  std::string add_file(const std::filesystem::path& file);

  std::vector<std::filesystem::path> files_;
  std::map<RunOrigin, std::map<std::uint64_t, Location>> runs_;
};

}  // namespace ordeal::tools
