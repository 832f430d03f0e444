#pragma once
// Implements the database. Each subscription has a table of values and a table of processed ids
// (the "inbox"). A transaction is one log record, so an effect and its id can be stored atomically.

#include "protocols/patterns/messaging/id_window.hpp"
#include "protocols/patterns/messaging/journal.hpp"

namespace ordeal::protocols::messaging {

class Database {
 public:
  using Handles = sim::Handles<Apply, Query>;
  using Table = std::map<std::string, std::int64_t>;

  Database(sim::Node& node, const Options& options);
  void start();
  Applied on(const Apply& request, sim::NodeId from);
  Row on(const Query& request, sim::NodeId from);

  const Journal& journal() const { return journal_; }
  /// Returns the tables by subscription. An empty table may be missing.
  const std::map<std::uint64_t, Table>& tables() const { return tables_; }

 private:
  IdWindow& ids_of(std::uint64_t subscription);
  void replay(const Record& record);

  sim::Node& node_;
  const Options options_;
  Journal journal_;
  // Both follow from `journal_`, including the records that are not yet durable.
  std::map<std::uint64_t, Table> tables_;
  std::map<std::uint64_t, IdWindow> ids_;
};

}  // namespace ordeal::protocols::messaging
