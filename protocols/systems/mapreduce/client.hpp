#pragma once
// Implements the client of MapReduce and Spark. Each `generate` operation of the workload writes a
// new input, runs a job on it, and returns the job's id.

#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "protocols/systems/mapreduce/messages.hpp"

namespace ordeal::protocols::mapreduce {

/// Returns the files of the input `directory`: one per split, with a count of 1 for each word. The
/// words are a pseudorandom function of the name.
Files input_files(const Options& options, const std::string& directory);

class JobClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  /// Returns `fail` if the job was aborted or never submitted, and `info` if it has not ended
  /// within the timeout. With retries, a job that is lost with the master is submitted again.
  Outcome perform(const Operation& operation) override;

 private:
  std::uint64_t inputs_ = 0;
};

}  // namespace ordeal::protocols::mapreduce
