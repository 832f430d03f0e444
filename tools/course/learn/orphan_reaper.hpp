#pragma once
// Cleanup of processes that a submitted program leaves behind. Linux only.

#include <sys/types.h>

#include <vector>

namespace ordeal::tools {

/// Makes this process a child subreaper (prctl(2)) for its lifetime, so that descendants stay
/// reachable after setsid(2) or a double fork. The destructor kills and reaps all of them, except
/// the children that already existed at construction.
class OrphanReaper {
 public:
  OrphanReaper();
  OrphanReaper(const OrphanReaper&) = delete;
  OrphanReaper& operator=(const OrphanReaper&) = delete;
  ~OrphanReaper();

 private:
  std::vector<pid_t> spared_;
  int was_subreaper_ = 0;
};

}  // namespace ordeal::tools
