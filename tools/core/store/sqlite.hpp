#pragma once
// Wraps the parts of SQLite's C interface that the campaign database uses.

#include <cstdint>
#include <filesystem>
#include <map>
#include <stdexcept>
#include <string>
#include <variant>
#include <vector>

#include "tools/core/support/json.hpp"

struct sqlite3;
struct sqlite3_stmt;

namespace ordeal::tools {

/// Thrown for every failure, with SQLite's message.
struct SqliteError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// A connection to one database file.
class Sqlite {
 public:
  /// Unsigned integers are stored in two's complement, because SQLite has only signed ones.
  using Parameter = std::variant<std::int64_t, std::uint64_t, double, std::string>;
  enum class Mode : std::uint8_t { existing, create };

  Sqlite(const std::filesystem::path& file, Mode mode);
  Sqlite(const Sqlite&) = delete;
  Sqlite& operator=(const Sqlite&) = delete;
  ~Sqlite();

  /// Executes one statement and returns its rows as a JSON array of objects, keyed by column name.
  /// Waits up to 10 s for another process's lock.
  Json execute(const std::string& sql, const std::vector<Parameter>& parameters = {});

 private:
  sqlite3* handle_ = nullptr;
  std::map<std::string, sqlite3_stmt*> statements_;  // prepared, by their text
};

}  // namespace ordeal::tools
