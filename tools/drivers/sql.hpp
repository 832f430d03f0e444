#pragma once
// The workloads as SQL. Missing tables are created and never dropped; their names begin with sim_.
// No state is kept in a session between transactions, so a connection pooler may be in between.

#include <memory>
#include <string>
#include <vector>

#include "tools/drivers/driver.hpp"

namespace ordeal::tools {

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
  const char* on_conflict;     ///< between an `insert` and the assignments for an existing key
  const char* inserted_value;  ///< names the new value of column v in these assignments
  /// Shortens deadlock detection for the current transaction, or null. Clients that wait in a
  /// deadlock find no anomalies. The user may lack the privilege for it.
  const char* short_deadlock_timeout;
  const char* standby_isolation;  ///< strongest level on a read-only standby, or null
};

std::unique_ptr<Driver> make_sql_driver(const DriverContext& context, const SqlDialect& dialect);

}  // namespace ordeal::tools
