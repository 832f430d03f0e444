#pragma once
// Implements the storage service that distributed locks protect, with its client and its property.
// A file server knows nothing about locks: it only rejects writes whose fencing token is below the
// greatest that it has seen for the file. It may crash and restart, losing unsynced writes.
// Source: M. Burrows, "The Chubby lock service for loosely-coupled distributed systems", 2006,
// section 2.4.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/world_properties.hpp"
#include "protocols/lib/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::fenced_files {

/// A fencing token: a number that increases from one holder of a lock to the next.
using Token = std::int64_t;

struct Content {
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Content, (), (value))

struct ReadFile {
  using Reply = Content;
  std::string file;
};
BOOST_DESCRIBE_STRUCT(ReadFile, (), (file))

struct Written {
  bool is_accepted = false;  ///< false if fenced off by a greater token
};
BOOST_DESCRIBE_STRUCT(Written, (), (is_accepted))

struct WriteFile {
  using Reply = Written;
  std::string file;
  Token token = 0;
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(WriteFile, (), (file, token, value))

/// A file server accepted a write. The write is not durable yet.
struct WriteAccepted {
  std::string file;
  Token token = 0;
};
BOOST_DESCRIBE_STRUCT(WriteAccepted, (), (file, token))

/// A file server made a write durable and is about to acknowledge it.
struct WriteSynced {
  std::string file;
  Token token = 0;
};
BOOST_DESCRIBE_STRUCT(WriteSynced, (), (file, token))

/// A file server rejected a write because it had already seen the token `greatest`.
struct FencedOff {
  std::string file;
  Token token = 0;
  Token greatest = 0;
};
BOOST_DESCRIBE_STRUCT(FencedOff, (), (file, token, greatest))

/// Only broken variants set these to false.
struct Rules {
  bool writes_are_fenced = true;  ///< A token below the file's greatest is rejected.
  bool fence_is_synced = true;    ///< A token is durable before its write is acknowledged.
};

/// The program of a file server.
class FileServer {
 public:
  using Handles = sim::Handles<ReadFile, WriteFile>;

  FileServer(sim::Node& node, const Rules& rules);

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

/// Returns the server that stores `file`. REQUIRES: `servers` is not empty.
sim::NodeId server_of(const std::string& file, const std::vector<sim::NodeId>& servers);

/// Sends `request` once to the file's server, and blocks for at most `timeout`. Returns `ok`, the
/// refusal "fenced off", or an unknown outcome after a timeout.
Outcome write(sim::Node& machine, const std::vector<sim::NodeId>& servers, const WriteFile& request,
              sim::Duration timeout);

/// Checks `files-are-fenced`: no file accepts a token below that of an acknowledged write.
class FileProperties final : public WorldProperties {
 public:
  explicit FileProperties(sim::World& world);

 private:
  const std::size_t files_are_fenced_ = declare("files-are-fenced", PropertyKind::always);
  std::map<std::string, Token> greatest_synced_token_;  // by file
};

/// Reports each file's value and token for diagrams.
void watch_states(sim::World& world, const StateCallback& report_state);

}  // namespace ordeal::protocols::fenced_files
