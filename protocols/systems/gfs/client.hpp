#pragma once
// Translates the operations of the set and register workloads into calls of the client library. A
// key is a file, and a value is a record of two cells that both hold the value.
//
//   add     GFS: a record append. HDFS: an append, after taking the lease from another writer.
//   write   GFS only: writes the record across the boundary between the first two chunks.
//   read    Returns the file's values without padding and duplicates (section 2.7.2).
//   delete  Removes the file.

#include "protocols/lib/protocol_client.hpp"
#include "protocols/systems/gfs/api.hpp"

namespace ordeal::protocols::gfs {

/// The number of cells in a record.
inline constexpr std::uint64_t kRecordSize = 2;

class WorkloadClient final : public ProtocolClient<Config> {
 public:
  using ProtocolClient::ProtocolClient;
  Outcome perform(const Operation& operation) override;

 private:
  struct OpenFile {
    std::shared_ptr<Writer> writer;
    int appends = 0;
  };

  Outcome read(const std::string& path);
  Code append_as_writer(const std::string& path, const Cells& record);
  std::shared_ptr<Writer> take_over(const std::string& path);

  FileSystem fs_{machine_, options_, client_.retries};
  std::map<std::string, OpenFile> open_files_;
};

}  // namespace ordeal::protocols::gfs
