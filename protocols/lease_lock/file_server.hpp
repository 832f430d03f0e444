#pragma once
// Implements the storage service that the locks protect. It knows nothing about locks: it only
// rejects writes whose fencing token is below the greatest that it has seen for the file.

#include <map>
#include <string>

#include "protocols/lease_lock/lock_server.hpp"
#include "protocols/lease_lock/messages.hpp"
#include "protocols/lib/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::lease_lock {

class FileServer {
 public:
  using Handles = sim::Handles<ReadFile, WriteFile>;

  FileServer(sim::Node& node, const Options& options);

  Content on(const ReadFile& request, sim::NodeId from);
  /// Applies the write and blocks until it is durable, or rejects it if its token is stale.
  Written on(const WriteFile& request, sim::NodeId from);

  /// Returns the last accepted write of each file. Used for diagrams.
  const std::map<std::string, WriteFile>& files() const { return files_; }

 private:
  sim::Node& node_;
  const Rules rules_;
  RecordFile<WriteFile> log_;
  std::map<std::string, WriteFile> files_;
};

}  // namespace ordeal::protocols::lease_lock
