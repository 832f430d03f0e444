#include "tools/core/support/stop_signal.hpp"

#include <atomic>
#include <chrono>
#include <utility>

namespace ordeal::tools {
namespace {

volatile std::sig_atomic_t first_signal = 0;
volatile std::sig_atomic_t is_repeated = 0;
std::atomic<std::chrono::steady_clock::time_point> first_signal_time;

// timeout(1) signals both the process and its group, which is one request and not two.
constexpr auto kSameRequest = std::chrono::milliseconds(300);

void on_signal(int signal) {
  const auto now = std::chrono::steady_clock::now();
  if (first_signal == 0) {
    first_signal_time = now;
    first_signal = signal;
  } else if (now - first_signal_time.load() > kSameRequest) {
    is_repeated = 1;
  }
}

}  // namespace

StopSignal::StopSignal() {
  first_signal = 0;
  is_repeated = 0;
  for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGPIPE}) {
    struct sigaction action = {};
    ::sigaction(signal, nullptr, &action);
    if (signal == SIGHUP && action.sa_handler == SIG_IGN) continue;  // nohup
    old_.emplace_back(signal, std::exchange(action, {}));
    action.sa_handler = signal == SIGPIPE ? SIG_IGN : &on_signal;
    ::sigaction(signal, &action, nullptr);
  }
}

StopSignal::~StopSignal() {
  for (const auto& [signal, action] : old_) ::sigaction(signal, &action, nullptr);
}

int StopSignal::first() { return first_signal; }
bool StopSignal::is_urgent() { return is_repeated != 0; }

}  // namespace ordeal::tools
