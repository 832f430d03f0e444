#include "tools/record/drivers/sql.hpp"

#include "tools/record/drivers/sql_operation.hpp"

namespace ordeal::tools {
namespace {

using protocols::Operation;
using protocols::Outcome;
using End = SqlAnswer::End;

// The outcome after an error in a statement that commits. A read has no effect either way.
Outcome not_done(const SqlAnswer& answer, bool is_read) {
  return answer.end == End::unknown && !is_read ? Outcome::in_doubt(answer.error)
                                                : Outcome::failed(answer.error);
}

class SqlDriver final : public Driver {
 public:
  SqlDriver(const DriverContext& place, const SqlDialect& dialect)
      : place_(place), dialect_(dialect), nodes_(place.addresses->size()) {}

  Outcome run(const Operation& operation, const std::string& id) override {
    // Sets are read only at the end, to find lost writes. Read them from a writable node, so that
    // replica lag is not mistaken for loss.
    const bool writes = !only_reads(operation) || place_.workload == "set";
    std::string why;
    Node* node = node_for(writes, why);
    if (node == nullptr) {
      for (Node& each : nodes_) each.link.reset();  // a standby may have been promoted
      return Outcome::failed(why);
    }
    Outcome outcome = run_at(*node, operation, id);
    outcome.served_by = node->link->node();
    if (!node->link->is_usable()) node->link.reset();
    return outcome;
  }

 private:
  struct Node {
    std::unique_ptr<SqlLink> link;
    bool takes_writes = false;
    bool may_set_deadlock_timeout = true;
  };

  // Returns the first reachable node, starting from `home`, that accepts writes if `writes` is
  // true. Returns null and sets `why` if there is none.
  Node* node_for(bool writes, std::string& why) {
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      const std::size_t index = (place_.home + i) % nodes_.size();
      Node& node = nodes_[index];
      if (node.link == nullptr && !connect((*place_.addresses)[index], node, why)) continue;
      if (!writes || node.takes_writes) return &node;
      if (why.empty()) why = node.link->node() + " takes no writes";
    }
    return nullptr;
  }

  bool connect(const std::string& address, Node& node, std::string& why) {
    node.link = dialect_.connect(address, *place_.waiting);
    const SqlAnswer copy = node.link->ask(dialect_.takes_no_writes);
    if (copy.end != End::done) {
      why = copy.error;
      node.link.reset();
      return false;
    }
    node.takes_writes = copy.values != std::vector<std::string>{"1"};
    if (node.takes_writes) {  // ignore errors: another client may be creating the tables
      for (const char* table : sql_tables()) node.link->ask(table);
    }
    return true;
  }

  // Begins a transaction and sets the isolation level for it alone. A pooler may run the next
  // transaction on another connection, and lend this connection to another application.
  SqlAnswer begin(Node& node) const {
    std::string level = place_.isolation;
    if (!node.takes_writes && level == "serializable" && dialect_.standby_isolation != nullptr) {
      level = dialect_.standby_isolation;
    }
    std::string statement = "begin";
    if (!level.empty() && dialect_.begin_takes_isolation) {
      statement += " isolation level " + level;
    } else if (!level.empty()) {
      SqlAnswer answer = node.link->ask("set transaction isolation level " + level);
      if (answer.end != End::done) return answer;
    }
    if (dialect_.short_deadlock_timeout != nullptr && node.may_set_deadlock_timeout) {
      SqlAnswer answer = node.link->ask(statement + "; " + dialect_.short_deadlock_timeout);
      if (answer.end != End::refused) return answer;
      node.may_set_deadlock_timeout = false;
      node.link->ask("rollback");
    }
    return node.link->ask(statement);
  }

  // After any error before the commit is sent, the transaction certainly has no effect.
  Outcome run_at(Node& node, const Operation& operation, const std::string& id) const {
    const bool is_read = only_reads(operation);
    const bool deduplicates = place_.deduplicates && !is_read;
    SqlOperation statements(*node.link, dialect_, place_.workload);
    if (dialect_.always_autocommits && place_.isolation.empty() && !deduplicates &&
        !has_several_statements(operation)) {
      Outcome outcome = statements.run(operation, id);
      const SqlAnswer& answer = statements.last_answer();
      return answer.end == End::done ? outcome : not_done(answer, is_read);
    }
    SqlAnswer answer = begin(node);
    Outcome outcome;
    if (answer.end == End::done) {
      outcome = deduplicates ? statements.run_once(operation, id) : statements.run(operation, id);
      answer = statements.last_answer();
    }
    if (answer.end != End::done) outcome = Outcome::failed(answer.error);
    if (outcome.ending != protocols::Ending::ok) {
      if (node.link->is_usable()) node.link->ask("rollback");
      return outcome;
    }
    answer = node.link->ask("commit");
    return answer.end == End::done ? outcome : not_done(answer, is_read);
  }

  DriverContext place_;
  const SqlDialect& dialect_;
  std::vector<Node> nodes_;  // one per address
};

}  // namespace

std::unique_ptr<Driver> make_sql_driver(const DriverContext& place, const SqlDialect& dialect) {
  return std::make_unique<SqlDriver>(place, dialect);
}

}  // namespace ordeal::tools
