#pragma once
// Models the shared file system, in place of GFS or HDFS. It offers the two things that the jobs
// rely on: acknowledged writes are durable, and renames are atomic. Each top-level directory is on
// one server, without replication, so it is unavailable while that server is down.

#include <string>

#include "protocols/lib/record_file.hpp"
#include "protocols/systems/mapreduce/events.hpp"

namespace ordeal::protocols::mapreduce {

/// Returns the first component of `path`, with its '/'.
inline std::string top_directory(const std::string& path) {
  return path.substr(0, path.find('/') + 1);
}
/// Return the directory of a job, the one within it that has its output, and the one that has a
/// partition of the dataset in `directory`.
inline std::string job_directory(JobId job) { return "job" + std::to_string(job) + '/'; }
inline std::string output_directory(JobId job) { return job_directory(job) + "output/"; }
inline std::string part_directory(const std::string& directory, std::uint64_t partition) {
  return directory + "part" + std::to_string(partition) + '/';
}
/// Returns the file server that stores `path`.
inline sim::NodeId server_of(const Options& options, const std::string& path) {
  return options.file_servers[sim::hash_bytes(top_directory(path)) % options.file_servers.size()];
}

/// A record in a file server's log: a write if `from` is empty, and otherwise a rename.
struct Change {
  Files files;
  std::string from;
  std::string to;
};
BOOST_DESCRIBE_STRUCT(Change, (), (files, from, to))

/// The program of a file server. Write and Rename block until the change is durable.
class FileServer {
 public:
  using Handles = sim::Handles<Read, Write, Rename>;

  FileServer(sim::Node& node, const Rules& rules);
  /// REQUIRES: the request has at least one file, and all are in one top-level directory.
  Ack on(const Write& request, sim::NodeId from);
  /// REQUIRES: both paths are in one top-level directory.
  Ack on(const Rename& request, sim::NodeId from);
  Data on(const Read& request, sim::NodeId from) const;

  /// Returns the file `path`, or all files below it if it is a directory.
  Files list(const std::string& path) const;

 private:
  /// Returns false if the change is a rename that is refused.
  bool apply(const Change& change);
  Ack log_and_apply(const Change& change, const std::string& path);

  sim::Node& node_;
  const Rules rules_;
  RecordFile<Change> log_;
  Files files_;
};

}  // namespace ordeal::protocols::mapreduce
