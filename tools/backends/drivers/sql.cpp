#include "tools/backends/drivers/sql.hpp"

#include <algorithm>

#include "tools/backends/drivers/sql_operation.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

using protocols::Operation;
using protocols::Outcome;
using End = SqlResult::End;

// Only for a statement that removes an object is it normal that the object does not exist.
bool is_failed_precondition(const Operation& command, const SqlResult& response) {
  const auto removes = [](const std::string& token) {
    return token == "drop" || token == "rename";
  };
  return response.is_data_error ||
         (response.is_object_missing &&
          std::ranges::any_of(split_at(lower_case(command.key), ' '), removes));
}

// The outcome after an error in a statement that commits. A read has no effect either way.
Outcome failure_of(const Operation& operation, const SqlResult& response) {
  return is_user_command(operation) && is_failed_precondition(operation, response)
             ? failed_precondition(response.error)
             : Outcome::failed(response.error);
}

Outcome not_done(const Operation& operation, const SqlResult& response) {
  return response.end == End::unknown && !is_read_only(operation)
             ? Outcome::in_doubt(response.error)
             : failure_of(operation, response);
}

class SqlDriver final : public Driver {
 public:
  SqlDriver(const DriverContext& context, const SqlDialect& dialect)
      : context_(context), dialect_(dialect), nodes_(context.addresses->size()) {}

  Outcome run(const Operation& operation, const std::string& id) override {
    // Sets are read only at the end, to find lost writes. Read them from a writable node, so that
    // replica lag is not mistaken for loss.
    const bool writes = !is_read_only(operation) || context_.workload == "set";
    const Result<Node*> found = node_for(writes);
    if (!found.ok()) {
      for (Node& each : nodes_) each.link.reset();  // a standby may have been promoted
      return Outcome::failed(found.error().message);
    }
    Node* node = *found;
    Outcome outcome = run_at(*node, operation, id);
    outcome.served_by = node->link->node();
    if (!node->link->is_usable()) node->link.reset();
    return outcome;
  }

 private:
  struct Node {
    std::unique_ptr<SqlConnection> link;
    bool accepts_writes = false;
    bool may_set_deadlock_timeout = true;
  };

  // Returns the first reachable node, starting from `preferred_address`, that accepts writes if
  // `writes` is true.
  Result<Node*> node_for(bool writes) {
    Status last;
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      const std::size_t index = (context_.preferred_address + i) % nodes_.size();
      Node& node = nodes_[index];
      const Status connected = node.link ? Status() : connect((*context_.addresses)[index], node);
      if (connected.ok() && (!writes || node.accepts_writes)) return &node;
      if (!connected.ok()) last = connected;
      if (last.ok()) last = Error{ExitCode::inconclusive, node.link->node() + " is read-only"};
    }
    return last.error();
  }

  Status connect(const std::string& address, Node& node) {
    node.link = dialect_.connect(address, *context_.waiting);
    const SqlResult copy = node.link->execute(dialect_.read_only_query);
    if (copy.end != End::done) {
      node.link.reset();
      return Error{ExitCode::inconclusive, copy.error};
    }
    node.accepts_writes = copy.values != std::vector<std::string>{"1"};
    if (node.accepts_writes) {  // ignore errors: another client may be creating the tables
      for (const char* table : sql_tables()) node.link->execute(table);
    }
    return {};
  }

  // Begins a transaction and sets the isolation level for it alone. A pooler may run the next
  // transaction on another connection, and lend this connection to another application.
  SqlResult begin(Node& node) const {
    std::string level = context_.isolation;
    if (!node.accepts_writes && level == "serializable" && dialect_.standby_isolation != nullptr) {
      level = dialect_.standby_isolation;
    }
    std::string statement = "begin";
    if (!level.empty() && dialect_.begin_takes_isolation) {
      statement += " isolation level " + level;
    } else if (!level.empty()) {
      SqlResult response = node.link->execute("set transaction isolation level " + level);
      if (response.end != End::done) return response;
    }
    if (dialect_.short_deadlock_timeout != nullptr && node.may_set_deadlock_timeout) {
      SqlResult response = node.link->execute(statement + "; " + dialect_.short_deadlock_timeout);
      if (response.end != End::refused) return response;
      node.may_set_deadlock_timeout = false;
      node.link->execute("rollback");
    }
    return node.link->execute(statement);
  }

  // After any error before the commit is sent, the transaction certainly has no effect.
  Outcome run_at(Node& node, const Operation& operation, const std::string& id) const {
    const bool is_read = is_read_only(operation);
    const bool deduplicates = context_.deduplicates && !is_read;
    SqlOperation statements(*node.link, dialect_, context_.workload);
    if (dialect_.always_autocommits && context_.isolation.empty() && !deduplicates &&
        !has_several_statements(operation)) {
      Outcome outcome = statements.run(operation, id);
      const SqlResult& response = statements.last_result();
      return response.end == End::done ? outcome : not_done(operation, response);
    }
    SqlResult response = begin(node);
    Outcome outcome;
    if (response.end == End::done) {
      outcome = deduplicates ? statements.run_once(operation, id) : statements.run(operation, id);
      response = statements.last_result();
    }
    if (response.end != End::done) outcome = failure_of(operation, response);
    if (outcome.type != protocols::OutcomeType::ok) {
      if (node.link->is_usable()) node.link->execute("rollback");
      return outcome;
    }
    response = node.link->execute("commit");
    return response.end == End::done ? outcome : not_done(operation, response);
  }

  DriverContext context_;
  const SqlDialect& dialect_;
  std::vector<Node> nodes_;  // one per address
};

}  // namespace

std::unique_ptr<Driver> make_sql_driver(const DriverContext& context, const SqlDialect& dialect) {
  return std::make_unique<SqlDriver>(context, dialect);
}

}  // namespace ordeal::tools
