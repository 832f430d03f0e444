#pragma once
// Implements clients that use the built-in database drivers. Each client runs on its own fiber and
// all share one thread, because waking a thread takes longer than many stores need for an
// operation.

#include <memory>
#include <string>
#include <vector>

#include "tools/backends/drivers/driver.hpp"
#include "tools/backends/record/system_client.hpp"

namespace ordeal::tools {

struct DriverPlan {
  std::vector<std::string> addresses;  ///< URLs of one kind of store; empty if no driver is used
  std::string workload;
  std::string isolation;      ///< see DriverContext
  bool deduplicates = false;  ///< see DriverContext
  /// True if the checker takes a failed cas as evidence that the key had a different value. A cas
  /// that fails for any other reason is then recorded as indeterminate.
  bool failed_cas_is_evidence = false;
};

/// Returns a factory for driver clients. `key_suffix` is added to every key; see `request_line()`.
/// The errors of unsuccessful operations are written to the descriptor `stderr_fd`.
ClientFactory driver_client_factory(const DriverPlan& plan, const std::string& key_suffix,
                                    int stderr_fd);

}  // namespace ordeal::tools
