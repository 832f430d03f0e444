#pragma once
// Writes and reads the results that machines exchange with `sim run --shard` and `--results`.
//
// The format is JSON Lines. A run that did not simply pass is a line of its own, as in `--format
// jsonl`. Passing runs are combined into blocks, because a sweep only sums up their details. A
// block is the record of its first run with the sums of all its runs, and a member "runs" with one
// array per run: [seed, digest, events, simulated_ns, wall_us, operations, ok, [index of a warning,
// ...]].

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include "tools/core/run/run_record.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Selects one of `count` equal parts of a scenario's seeds. `number` starts at 1.
struct Shard {
  std::uint64_t number = 1;
  std::uint64_t count = 1;
};

/// The inputs of a run other than its seed. Runs with the same origin and seed are identical.
struct RunOrigin {
  std::string scenario_hash;
  std::string overrides;      ///< from the command line: "a=1 b=2"
  std::string version;        ///< version of `sim`
  std::string programs = {};  ///< a hash of the code under test

  auto operator<=>(const RunOrigin&) const = default;
};

/// Adds `origin` to a run's JSON line, making the line self-contained.
void add_origin(const RunOrigin& origin, Json& line);

/// Writes the results of one shard.
class ShardWriter {
 public:
  explicit ShardWriter(std::ostream& out) : out_(out) {}

  /// Marks the following results as those of `shard`. A timed sweep is one with `--for`.
  void set_shard(Shard shard, bool is_timed) {
    shard_ = shard;
    is_timed_ = is_timed;
  }

  /// Writes `record`, or adds it to the current block unless `needs_details` is set.
  void add(const RunOrigin& origin, const RunRecord& record, bool needs_details);
  /// Writes the current block, if any.
  void flush();

 private:
  void write(const RunOrigin& origin, Json line);

  std::ostream& out_;
  std::optional<Shard> shard_;
  bool is_timed_ = false;
  RunOrigin origin_;  // of the current block
  std::vector<RunRecord> block_;
};

/// An index of the results of shards. The records stay in their files.
class ShardResults {
 public:
  /// A summary of the results with one origin.
  struct Source {
    std::string scenario;
    std::filesystem::path first_file;
    std::map<std::uint64_t, std::set<std::uint64_t>> timed_shards = {};  ///< Numbers by count.
    std::map<std::uint64_t, std::set<std::uint64_t>> other_shards = {};
    std::map<std::uint64_t, std::vector<FailureKey>> failures = {};  ///< By seed.

    /// Returns the shards that have no results, e.g. "2/3": those with `--for`, if there are any. A
    /// campaign may have been continued with another count, so one complete set suffices.
    std::vector<std::string> missing_shards() const;
  };

  /// Indexes a file of results, or all *.jsonl files under a directory. A truncated last line is
  /// ignored.
  Status add(const std::filesystem::path& file_or_folder);

  const std::map<RunOrigin, Source>& sources() const { return sources_; }
  /// Returns true if any indexed run has this origin.
  bool has(const RunOrigin& origin) const { return runs_.contains(origin); }
  /// Returns the seeds in ascending order: all, or only those that were run with `--for`.
  std::vector<std::uint64_t> seeds(const RunOrigin& origin, bool only_timed) const;
  /// Returns the record of that run. The first run of a block has the sums of the whole block, so
  /// returns nullopt if the block extends beyond `sweep`, or if the run is not indexed. Throws
  /// std::runtime_error if its file has changed since it was indexed.
  std::optional<RunRecord> find(const RunOrigin& origin, std::uint64_t seed, SeedRange sweep);

 private:
  struct Line {
    std::size_t file = 0;  // index into files_
    std::uint64_t offset = 0;
    SeedRange seeds;
    bool is_timed = false;
  };

  Status add_file(const std::filesystem::path& file);
  void add_line(const Json& json, Line line);

  std::vector<std::filesystem::path> files_;
  std::vector<Line> lines_;
  std::map<RunOrigin, Source> sources_;
  std::map<RunOrigin, std::map<std::uint64_t, std::size_t>> runs_;  // seed to index into lines_
  // The records of the lines that were read, by line and seed, until find() has returned them.
  std::map<std::pair<std::size_t, std::uint64_t>, RunRecord> unclaimed_;
};

}  // namespace ordeal::tools
