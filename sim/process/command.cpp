#include "sim/process/command.hpp"

#include <algorithm>
#include <csignal>
#include <cstring>

#include "sim/process/ip_address.hpp"

namespace ordeal::sim::process {

std::string ExitStatus::text() const {
  return signal == 0 ? "exit code " + std::to_string(code) : "signal " + signal_name(signal);
}

// These are the signals whose default action dumps core, except SIGQUIT. That one is a request to
// stop: it can be a server's stop signal, and servers send it to their workers.
bool ExitStatus::is_crash() const {
  constexpr int kSignals[] = {SIGSEGV, SIGBUS, SIGILL,  SIGFPE, SIGTRAP,
                              SIGABRT, SIGSYS, SIGXCPU, SIGXFSZ};
  return std::ranges::contains(kSignals, signal);
}

std::string address_text(NodeId node) { return IpAddress::of(node, true).text(); }

std::vector<std::pair<std::string, std::string>> sdk_environment() {
  return {{"ANTITHESIS_OUTPUT_DIR", kSdkFolder},
          {"ANTITHESIS_SDK_LOCAL_OUTPUT", kLocalOutput},
          {"ANTITHESIS_STOP_FAULTS", kSdkLibrary}};
}

std::string signal_name(int signal) {
  const char* name = ::sigabbrev_np(signal);
  return name != nullptr ? std::string("SIG") + name : std::to_string(signal);
}

}  // namespace ordeal::sim::process
