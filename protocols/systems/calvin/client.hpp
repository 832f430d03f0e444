#pragma once
// The Calvin client submits a transaction to the sequencers and collects the results from the
// schedulers. Calvin must know a transaction's keys in advance, and cannot wait for a client in the
// middle of one. Options::transactions selects how an operation meets those conditions:
//
// - `declared`: the operation's keys are the keys of the records. It is submitted as it is.
// - `dependent`: a key is an index entry that points to a record, and each update moves the record.
//   A reconnaissance read of the index predicts the records to lock. This is optimistic lock
//   location prediction, or OLLP (Thomson et al. 2012, section 3.2.1).
// - `interactive`: the client reads from a snapshot and then submits only its writes, on condition
//   that the values it read are unchanged, like a query coordinator of FaunaDB.
//
// The last two restart when the schedulers find a reconnaissance read out of date.
//
// The client's timestamp is the highest log position that it has observed. No snapshot is older, so
// a session has monotonic reads and reads its own writes, on whichever replica.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocols/lib/protocol_client.hpp"
#include "protocols/systems/calvin/messages.hpp"
#include "protocols/systems/calvin/partitions.hpp"

namespace ordeal::protocols::calvin {

class CalvinClient final : public ProtocolClient<Options> {
 public:
  /// `process` must be unique within the run, because the client's session id is derived from it.
  CalvinClient(sim::Node& machine, ProcessNumber process, const ClientOptions& client,
               const Options& options, const consensus::Group& sequencers);

  /// Runs a transaction. A sequenced transaction executes even if the client stops waiting, so a
  /// timeout returns `info`, or `fail` if the transaction is read-only or was not submitted.
  /// `through` may name a sequencer, or a scheduler, which then serves all requests for its
  /// partition.
  /// REQUIRES: `operation` is a transaction.
  Outcome perform(const Operation& operation) override;

 private:
  using Parts = std::vector<MicroOperation>;
  /// A consistent snapshot of some keys.
  struct Snapshot {
    Index position = 0;  // a lower bound until the first read has fixed it
    bool is_fixed = false;
    Values values = {};
  };

  Outcome snapshot_read(const Parts& parts);
  Outcome run_until_validated(const Parts& parts);
  std::optional<Transaction> prepare(const Parts& parts, Snapshot& snapshot);
  bool read(const std::set<std::string>& keys, Snapshot& snapshot);
  std::optional<Executed> execute(const Transaction& transaction);

  const Partitions partitions_;
  rsm::ServiceClient sequencers_;
  PartitionClient schedulers_;
  Index timestamp_ = 0;  // the highest log position that this client has observed
};

}  // namespace ordeal::protocols::calvin
