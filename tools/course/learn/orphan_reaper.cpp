#include "tools/course/learn/orphan_reaper.hpp"

#include <sys/prctl.h>
#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>

namespace ordeal::tools {
namespace {

std::vector<pid_t> child_processes() {
  std::vector<pid_t> children;
  std::error_code ignored;
  for (const auto& thread : std::filesystem::directory_iterator("/proc/self/task", ignored)) {
    std::ifstream list(thread.path() / "children");
    for (pid_t child = 0; list >> child;) children.push_back(child);
  }
  return children;
}

}  // namespace

OrphanReaper::OrphanReaper() : spared_(child_processes()) {
  ::prctl(PR_GET_CHILD_SUBREAPER, &was_subreaper_);
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
}

// The children of a killed process become ours, so each round removes one generation. An id cannot
// be reused before we reap it, so no unrelated process is signalled.
OrphanReaper::~OrphanReaper() {
  for (;;) {
    std::vector<pid_t> killed;
    for (const pid_t child : child_processes()) {
      const bool is_spared = std::ranges::contains(spared_, child);
      if (!is_spared && ::kill(child, SIGKILL) == 0) killed.push_back(child);
    }
    if (killed.empty()) break;
    for (const pid_t child : killed) ::waitpid(child, nullptr, 0);
  }
  ::prctl(PR_SET_CHILD_SUBREAPER, was_subreaper_);
}

}  // namespace ordeal::tools
