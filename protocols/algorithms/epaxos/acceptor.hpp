#pragma once
// Holds a replica's durable state, and votes on proposals.

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "protocols/algorithms/epaxos/messages.hpp"
#include "protocols/algorithms/epaxos/options.hpp"
#include "protocols/lib/record_file.hpp"

namespace ordeal::protocols::epaxos {

struct Record {
  InstanceId id;
  Instance instance;
};
BOOST_DESCRIBE_STRUCT(Record, (), (id, instance))

class Acceptor {
 public:
  /// Replays the write-ahead log, and may block. REQUIRES: `options` outlives this object.
  Acceptor(sim::Node& node, const Options& options);

  /// Each of these changes the state at once, and then blocks until its vote is durable.
  PreAcceptReply on(const PreAccept& message);
  AcceptReply on(const Accept& message);
  PrepareReply on(const Prepare& message);
  /// Records a commit without a sync, because recovery can derive it from the votes again.
  void commit(const Commit& message);

  /// Returns the instances of a row, up to the last that is known to exist.
  const std::deque<Instance>& row(std::size_t index) const { return rows_[index]; }

 private:
  struct Accesses {
    Frontier all;
    Frontier updates;
  };

  Instance& at(InstanceId id);
  void index(InstanceId id, const Proposal& proposal);
  void persist(InstanceId id);
  void sync();

  sim::Node& node_;
  const Options& options_;
  RecordFile<Record> file_{node_, "instances"};
  std::vector<std::deque<Instance>> rows_;
  std::map<std::string, Accesses> accesses_;  // By key. Covers every request that was ever logged.
};

}  // namespace ordeal::protocols::epaxos
