#include "tools/core/sweep/worker.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <system_error>

#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/crash/sanitizer_hooks.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/record_encoding.hpp"
#include "tools/core/support/exit_code.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/support/modules.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/subprocess.hpp"

namespace ordeal::tools {
namespace {

using FrameSize = std::uint32_t;

// Returns false if the peer is gone.
bool send_all(int socket, const void* bytes, std::size_t size) {
  for (std::string_view rest(static_cast<const char*>(bytes), size); !rest.empty();) {
    const ssize_t sent = ::send(socket, rest.data(), rest.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno == EINTR) continue;
    if (sent <= 0) return false;
    rest.remove_prefix(static_cast<std::size_t>(sent));
  }
  return true;
}

bool receive_seed(int socket, std::uint64_t& seed) {
  ssize_t got = 0;
  while ((got = ::recv(socket, &seed, sizeof seed, MSG_WAITALL)) < 0 && errno == EINTR) continue;
  return got == sizeof seed;
}

int work(const SweepOptions& seeds, int socket, bool probes_first) {
  Watchdog::enter_worker(seeds.stall_seconds);
  use_probes(probes_first || seeds.probes);
  for (std::uint64_t seed = 0; receive_seed(socket, seed); use_probes(seeds.probes)) {
    std::string frame = encode_record(seeds.run(seed));
    const auto size = static_cast<FrameSize>(frame.size());
    frame.insert(0, reinterpret_cast<const char*>(&size), sizeof size);
    if (!send_all(socket, frame.data(), frame.size())) break;
  }
  write_coverage();
  return 0;
}

}  // namespace

void Worker::start(const SweepOptions& seeds, const std::vector<int>& foreign, bool probes_first) {
  std::array<int, 2> ends{};
  std::optional<Pipe> errors = open_pipe();
  if (!errors || ::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    throw std::system_error(errno, std::generic_category(), "a connection to a worker process");
  }
  *this = Worker();
  socket_ = Descriptor(ends[0]);
  errors_ = std::move(errors->read_end);
  const Descriptor workers_end(ends[1]);
  const auto child = [&] {
    for (const int descriptor : foreign) ::close(descriptor);
    socket_.close();
    errors_.close();
    ::dup2(errors->write_end.number(), STDERR_FILENO);
    return work(seeds, workers_end.number(), probes_first);
  };
  process_ = ForkedTask(child, /*dies_with_parent=*/false);
  if (!process_.is_started())
    throw std::system_error(errno, std::generic_category(), "a worker process");
  log_info("started worker ", process_.pid());
  ::fcntl(errors_.number(), F_SETFL, O_NONBLOCK);
}

void Worker::terminate() {
  socket_.close();
  errors_.close();
  if (!process_.is_started() || process_.end()) return;
  log_debug("stopping worker ", process_.pid());
  // With code coverage, the worker must finish its seed and write its counters.
  if (!has_coverage()) process_.kill(SIGKILL);
  process_.wait();
}

sim::Duration Worker::running_time() const {
  return pending_.empty() ? sim::Duration{} : std::chrono::steady_clock::now() - running_since_;
}

void Worker::assign(std::uint64_t seed) {
  if (pending_.empty()) running_since_ = std::chrono::steady_clock::now();
  pending_.push_back(seed);
  send_all(socket(), &seed, sizeof seed);  // A dead worker is detected in receive().
}

void Worker::forward_stderr() {
  constexpr std::size_t kRemembered = 4096;
  std::array<char, 4096> chunk;
  while (true) {
    const ssize_t got = ::read(stderr_fd(), chunk.data(), chunk.size());
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) break;
    const auto size = static_cast<std::size_t>(got);
    // All workers share our stderr, so they share the state of its current line.
    static Escaper escaper;
    const std::string shown = escaper.escape({chunk.data(), size});
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, shown.data(), shown.size());
    stderr_tail_.append(chunk.data(), size);
    if (stderr_tail_.size() > kRemembered) stderr_tail_.erase(0, stderr_tail_.size() - kRemembered);
  }
}

std::vector<RunRecord> Worker::receive() {
  std::array<char, 65536> chunk;
  const ssize_t got = ::recv(socket(), chunk.data(), chunk.size(), MSG_DONTWAIT);
  if (got > 0) received_.append(chunk.data(), static_cast<std::size_t>(got));
  ended_ = got == 0 || (got < 0 && errno != EINTR && errno != EAGAIN);
  std::vector<RunRecord> records;
  for (FrameSize size = 0; received_.size() >= sizeof size;) {
    std::memcpy(&size, received_.data(), sizeof size);
    if (received_.size() < sizeof size + size) break;
    const RunRecord& record = records.emplace_back(
        decode_record(std::string_view(received_).substr(sizeof size, size)).value());
    log_debug("worker ", process_.pid(), " finished ", record.scenario, ", seed ", record.seed,
              ": ", run_verdict_text(record.verdict));
    received_.erase(0, sizeof size + size);
    pending_.erase(pending_.begin());
  }
  if (!records.empty()) running_since_ = std::chrono::steady_clock::now();
  return records;
}

WorkerDeath Worker::cause_of_death() {
  const ProcessEnd end = process_.wait();
  forward_stderr();
  // The loader of modules has explained its failure, which is not that of the code under test.
  constexpr int kUnavailable = static_cast<int>(ExitCode::unavailable);
  if (build_complete_program != nullptr && end.exit_code == kUnavailable) ::_exit(kUnavailable);
  while (stderr_tail_.ends_with('\n')) stderr_tail_.pop_back();
  const std::string last = stderr_tail_.substr(stderr_tail_.rfind('\n') + 1);
  return {process_end_text(end) + (last.empty() ? "" : "; its last output: " + last),
          end.signal == SIGKILL};
}

}  // namespace ordeal::tools
