#pragma once
// Translates workload operations into SQL statements and executes them.

#include <span>
#include <string>

#include "tools/backends/drivers/sql.hpp"

namespace ordeal::tools {

/// Returns the `create table if not exists` statements for the tables of all workloads.
std::span<const char* const> sql_tables();

/// Returns true if `operation` consists of several statements and therefore needs a transaction.
bool has_several_statements(const protocols::Operation& operation);

/// Executes the statements of one operation in turn, as an application would, and stops at the
/// first error. The caller begins and ends the transaction.
class SqlOperation {
 public:
  /// REQUIRES: all arguments outlive the object.
  SqlOperation(SqlConnection& link, const SqlDialect& dialect, const std::string& workload)
      : link_(link), dialect_(dialect), workload_(workload) {}

  /// Returns an ok outcome, or a refusal, after which the caller must roll back. The outcome is
  /// meaningless if last_result() is an error.
  protocols::Outcome run(const protocols::Operation& operation, const std::string& id);
  /// Like run(), but also saves the result in the database under `id`. If a result is already saved
  /// under `id`, returns it without executing the operation again.
  protocols::Outcome run_once(const protocols::Operation& operation, const std::string& id);
  /// Returns the result of the last statement that was sent.
  const SqlResult& last_result() const { return last_result_; }

 private:
  using Numbers = std::vector<std::int64_t>;

  Numbers query(const std::string& statement);
  bool change(const std::string& statement);
  void upsert(const std::string& table, const std::string& key, std::int64_t value,
              const std::string& existing);
  Numbers read(const std::string& key);
  protocols::Outcome run_parts(const protocols::Operation& transaction);
  protocols::Outcome send(const protocols::Operation& operation);
  protocols::Outcome poll(const protocols::Operation& operation);

  SqlConnection& link_;
  const SqlDialect& dialect_;
  const std::string& workload_;
  SqlResult last_result_{SqlResult::End::done};
};

}  // namespace ordeal::tools
