#pragma once
// Clients that are drivers of ours. Each runs on a fiber of its own, and all of them on one thread:
// no operation waits for a thread to wake, which would take longer than many a store needs.

#include <memory>
#include <string>
#include <vector>

#include "tools/drivers/driver.hpp"
#include "tools/record/system_client.hpp"

namespace ordeal::tools {

struct DriverPlan {
  std::vector<std::string>
      addresses;  ///< of stores, all of one kind; empty: no driver is asked for
  std::string workload;
  std::string isolation;      ///< see DriverPlace
  bool deduplicates = false;  ///< see DriverPlace
  /// The checker takes a failed cas as evidence of another value. A cas that fails for any other
  /// reason is then recorded as indeterminate.
  bool failed_cas_is_evidence = false;
};

/// `mark`: see request_line(). `complaints`: an open file, to which goes why operations were not
/// ok.
StartClient start_drivers(const DriverPlan& plan, const std::string& mark, int complaints);

}  // namespace ordeal::tools
