#pragma once
// Records run results in runs/campaign.sqlite, for ad hoc queries over many seeds; Ordeal itself
// never reads it. There is one row per (scenario, scenario hash, seed, overrides), holding the
// latest result. Several processes may write concurrently (WAL mode).

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "tools/run/run_record.hpp"

namespace ordeal::tools {

class ResultsDatabase {
 public:
  /// Opens or creates the database. Any failure, now or later, is stored in error() and disables
  /// further writes; no exception is thrown.
  explicit ResultsDatabase(const std::filesystem::path& file);
  ResultsDatabase(const ResultsDatabase&) = delete;
  ResultsDatabase& operator=(const ResultsDatabase&) = delete;
  /// Commits the buffered rows.
  ~ResultsDatabase();

  /// Buffers a row for `record` until the next commit(), which happens automatically every 1,000
  /// rows. `overrides` holds the command-line overrides ("a=1 b=2") and is part of the primary key.
  void add(const Scenario& scenario, const RunRecord& record, const std::string& overrides);
  /// Writes all buffered rows in one transaction.
  void commit();

  /// Returns the first error message, or an empty string if nothing has failed.
  const std::string& error() const { return error_; }

 private:
  struct Database;
  struct Row {
    std::uint64_t scenario_hash;
    RunRecord record;
    std::string overrides;
  };

  bool execute(const char* sql);
  void insert(const Row& row);
  void fail(const std::string& what);

  std::unique_ptr<Database> database_;
  std::vector<Row> rows_;  // buffered, so that no database lock is held between commits
  std::string error_;
};

}  // namespace ordeal::tools
