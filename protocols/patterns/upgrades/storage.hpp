#pragma once
// Implements the two durable services, each on one machine: the store and the schema registry. Both
// respond only with state that is on disk.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/lib/record_file.hpp"
#include "protocols/patterns/upgrades/messages.hpp"
#include "protocols/patterns/upgrades/options.hpp"

namespace ordeal::protocols::upgrades {

/// An entry of the store's log.
struct Change {
  std::optional<Put> put;
  Release cluster_release;
};
BOOST_DESCRIBE_STRUCT(Change, (), (put, cluster_release))

/// A database that keeps records without interpreting them. It also keeps the cluster release: the
/// earliest release that may use the store, like Kafka's metadata.version or Corda's minimum
/// platform version.
class Store {
 public:
  using Handles = sim::Handles<Get, Put, Finalize, ListKeys>;

  Store(sim::Node& node, const Options& options);
  Row on(const Get& get, sim::NodeId from);
  Ack on(const Put& put, sim::NodeId from);
  Ack on(const Finalize& finalize, sim::NodeId from);
  Keys on(const ListKeys& list, sim::NodeId from);

 private:
  void append(const Change& change);
  void apply(const Change& change);

  sim::Node& node_;
  RecordFile<Change> log_;
  // The contents of the log:
  std::map<std::string, Row> rows_;
  std::map<std::int64_t, std::uint64_t> serials_;  // The latest write of each session.
  Release cluster_release_;                        // Never decreases.
};

/// A schema registry with one subject, after Confluent's. A schema's id is its position in the log.
class Registry {
 public:
  using Handles = sim::Handles<Register, Lookup>;

  Registry(sim::Node& node, const Options& options);
  /// A schema that is registered already keeps its id and is not checked again, which permits a
  /// rollback.
  Registration on(const Register& request, sim::NodeId from);
  LookupResult on(const Lookup& lookup, sim::NodeId from);

 private:
  std::optional<std::string> find_rejection(const Schema& candidate) const;

  const Options& options_;
  RecordFile<Definition> log_;
  std::vector<Definition> definitions_;
};

}  // namespace ordeal::protocols::upgrades
