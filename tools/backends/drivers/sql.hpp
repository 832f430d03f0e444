#pragma once
// Implements the driver that runs the workloads against a SQL database. Each supported database
// supplies a SqlConnection and a SqlDialect.
//
// The driver creates its tables, whose names begin with `sim_`, if they are missing, and never
// drops them. It keeps no session state between transactions, so it also works through a connection
// pooler.

#include <memory>
#include <string>
#include <vector>

#include "tools/backends/drivers/driver.hpp"

namespace ordeal::tools {

/// The result of one statement.
struct SqlResult {
  enum class End {
    done,
    refused,  ///< the statement definitely had no effect
    unknown,  ///< the statement may or may not have taken effect
  };
  End end = End::unknown;
  std::vector<std::string> values{};  ///< the first column of each row
  std::string error{};
  bool has_changed_rows = false;
  bool is_data_error = false;      ///< The data forbids the statement, as with a duplicate key.
  bool is_object_missing = false;  ///< A table, column or similar object does not exist.
};

/// A connection to a SQL database.
class SqlConnection {
 public:
  virtual ~SqlConnection() = default;
  /// Executes one statement. If the connection cannot be established, returns `refused` with the
  /// reason.
  virtual SqlResult execute(const std::string& statement) = 0;
  /// Returns false if the connection is lost or the node has stopped accepting writes.
  virtual bool is_usable() const = 0;
  virtual std::string node() const = 0;  ///< e.g. "127.0.0.1:5432"
};

/// The parts of a SQL driver that are specific to one database.
struct SqlDialect {
  std::unique_ptr<SqlConnection> (*connect)(const std::string& address, SocketWait& waiting);
  const char* read_only_query;  ///< query that returns "1" on a read-only node
  /// Whether `begin` accepts an isolation level. If not, `set transaction` precedes it.
  bool begin_takes_isolation;
  /// Whether a statement outside a transaction commits regardless of the session's settings.
  bool always_autocommits;
  /// The upsert clause, which follows an `insert` and precedes the assignments for an existing key,
  /// e.g. "on duplicate key update".
  const char* on_conflict;
  /// The expression that refers, in those assignments, to the value being inserted into column `v`,
  /// e.g. "excluded.v".
  const char* inserted_value;
  /// A statement that shortens the deadlock timeout of the current transaction, or null if there is
  /// none. It helps because clients that wait in a deadlock find no anomalies. The database user
  /// may lack the privilege to execute it.
  const char* short_deadlock_timeout;
  /// The strongest isolation level that a read-only standby supports, or null.
  const char* standby_isolation;
};

/// Returns a driver for the database that `dialect` describes.
std::unique_ptr<Driver> make_sql_driver(const DriverContext& context, const SqlDialect& dialect);

}  // namespace ordeal::tools
