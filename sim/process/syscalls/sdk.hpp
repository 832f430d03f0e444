#pragma once
// Provides the three channels through which programs report assertions by the open interface of the
// Antithesis SDKs: a library and two files. None of them is on the node's disk.

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/process/fs/real_file.hpp"
#include "sim/process/syscalls/table.hpp"

namespace ordeal::sim::process {

/// Creates the library and the folder of the files in the sandbox.
void install_sdk(const Sandbox& sandbox);

/// If the pending call inspects or opens /usr/lib/libvoidstar.so, handles it as a call for our
/// library, and returns its result. The host's /usr/lib cannot hold the file, and an overlay on it
/// would slow down the start of every program.
std::optional<Result> redirect_to_sdk_library(Call& call, const CallSpec& spec);

/// Returns true if writes to the absolute `path` are records.
bool is_record_file(const System& system, const std::string& path);

/// One of the two files, open for writing. Reports each line as a record, and stores nothing.
class RecordFile final : public RealFile {
 public:
  using RealFile::RealFile;
  /// Reports the last line even if it has no line end.
  ~RecordFile() override;
  bool intercepts_writes() const override { return true; }
  Result write_at(std::string_view bytes, std::optional<off_t> offset) override;

 private:
  void report(std::string line);

  std::string line_;
  // The process that wrote the last bytes, and its job.
  std::string writer_;
  std::shared_ptr<Job> job_;
};

}  // namespace ordeal::sim::process
