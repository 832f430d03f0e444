#include "tools/search/worker.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <nlohmann/json.hpp>
#include <system_error>

#include "tools/search/watchdog.hpp"
#include "tools/support/log.hpp"
#include "tools/support/printable.hpp"

namespace ordeal::tools {
namespace {

constexpr char kRecord = 'r';
constexpr char kCrashRecord = 's';
constexpr std::size_t kFrameHead = 1 + sizeof(std::uint32_t);

bool write_all(int descriptor, const char* bytes, std::size_t size) {
  while (size > 0) {
    const ssize_t written = ::write(descriptor, bytes, size);
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return false;
    bytes += written;
    size -= static_cast<std::size_t>(written);
  }
  return true;
}

bool read_all(int descriptor, char* bytes, std::size_t size) {
  while (size > 0) {
    const ssize_t got = ::read(descriptor, bytes, size);
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) return false;
    bytes += got;
    size -= static_cast<std::size_t>(got);
  }
  return true;
}

bool write_frame(int descriptor, char letter, const RunRecord& record) {
  const std::string json = compact_json(to_json(record));
  const auto size = static_cast<std::uint32_t>(json.size());
  std::string frame(kFrameHead, letter);
  std::memcpy(frame.data() + 1, &size, sizeof size);
  frame += json;
  return write_all(descriptor, frame.data(), frame.size());
}

[[noreturn]] void work(const SweepOptions& seeds, int input, int output) {
  if (seeds.enter_worker) seeds.enter_worker(output);
  // The terminal signals both parent and worker, but only the parent decides when to stop.
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::signal(signal, SIG_IGN);
  Watchdog::clear_interrupt();
  std::uint64_t seed = 0;
  while (read_all(input, reinterpret_cast<char*>(&seed), sizeof seed)) {
    if (!write_frame(output, kRecord, seeds.run(seed))) break;
  }
  ::_exit(0);
}

std::array<int, 2> make_pipe() {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
    throw std::system_error(errno, std::generic_category(), "a pipe to a worker process");
  }
  return ends;
}

}  // namespace

void write_crash_record(int report_fd, const RunRecord& record) {
  write_frame(report_fd, kCrashRecord, record);
}

void Worker::start(const SweepOptions& seeds, const std::vector<int>& foreign) {
  const std::array<int, 2> down = make_pipe();
  const std::array<int, 2> up = make_pipe();
  const std::array<int, 2> errors = make_pipe();
  process_ = ::fork();
  if (process_ < 0) {
    throw std::system_error(errno, std::generic_category(), "a worker process");
  }
  if (process_ == 0) {
    for (const int descriptor : foreign) ::close(descriptor);
    ::close(down[1]);
    ::close(up[0]);
    ::close(errors[0]);
    ::dup2(errors[1], STDERR_FILENO);
    try {
      work(seeds, down[0], up[1]);
    } catch (...) {
      ::_exit(70);
    }
  }
  log_info("started worker ", process_);
  ::close(down[0]);
  ::close(up[1]);
  ::close(errors[1]);
  to_worker_ = down[1];
  from_worker_ = up[0];
  worker_errors_ = errors[0];
  ::fcntl(from_worker_, F_SETFL, O_NONBLOCK);
  ::fcntl(worker_errors_, F_SETFL, O_NONBLOCK);
  pending_.clear();
  received_.clear();
  stderr_tail_.clear();
  ended_ = false;
  reported_crash_ = false;
}

void Worker::terminate() {
  if (to_worker_ >= 0) ::close(to_worker_);
  if (from_worker_ >= 0) ::close(from_worker_);
  if (worker_errors_ >= 0) ::close(worker_errors_);
  to_worker_ = from_worker_ = worker_errors_ = -1;
  if (process_ <= 0) return;
  log_debug("stopping worker ", process_);
  ::kill(process_, SIGKILL);
  while (::waitpid(process_, nullptr, 0) < 0 && errno == EINTR) continue;
  process_ = -1;
}

void Worker::assign(std::uint64_t seed) {
  pending_.push_back(seed);
  // Ignore SIGPIPE: a dead worker is detected later through its closed pipe.
  struct sigaction ignore {};
  struct sigaction old {};
  ignore.sa_handler = SIG_IGN;
  ::sigaction(SIGPIPE, &ignore, &old);
  write_all(to_worker_, reinterpret_cast<const char*>(&seed), sizeof seed);
  ::sigaction(SIGPIPE, &old, nullptr);
}

void Worker::read_available() {
  std::array<char, 65536> chunk;
  while (!ended_) {
    const ssize_t got = ::read(from_worker_, chunk.data(), chunk.size());
    if (got > 0) {
      received_.append(chunk.data(), static_cast<std::size_t>(got));
    } else if (got == 0) {
      ended_ = true;
    } else if (errno != EINTR) {
      return;
    }
  }
}

void Worker::forward_stderr() {
  constexpr std::size_t kRemembered = 4096;
  std::array<char, 4096> chunk;
  while (true) {
    const ssize_t got = ::read(worker_errors_, chunk.data(), chunk.size());
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) break;
    const auto size = static_cast<std::size_t>(got);
    // All workers share our stderr, so they share the state of its current line.
    static Escaper escaper;
    const std::string shown = escaper.escape({chunk.data(), size});
    write_all(STDERR_FILENO, shown.data(), shown.size());
    stderr_tail_.append(chunk.data(), size);
    if (stderr_tail_.size() > kRemembered) stderr_tail_.erase(0, stderr_tail_.size() - kRemembered);
  }
}

std::optional<RunRecord> Worker::receive() {
  read_available();
  forward_stderr();
  if (received_.size() < kFrameHead) return std::nullopt;
  std::uint32_t size = 0;
  std::memcpy(&size, received_.data() + 1, sizeof size);
  if (received_.size() < kFrameHead + size) return std::nullopt;
  reported_crash_ = received_[0] == kCrashRecord;
  const RunRecord record = record_from_json(Json::parse(received_.substr(kFrameHead, size)));
  log_debug("worker ", process_, " finished ", record.scenario, ", seed ", record.seed, ": ",
            run_verdict_text(record.verdict));
  received_.erase(0, kFrameHead + size);
  pending_.erase(pending_.begin());
  return record;
}

std::string Worker::cause_of_death() {
  int status = 0;
  while (::waitpid(process_, &status, 0) < 0 && errno == EINTR) continue;
  process_ = -1;
  forward_stderr();
  std::string cause;
  if (WIFSIGNALED(status)) {
    cause = "was killed by signal " + std::to_string(WTERMSIG(status)) + " (" +
            ::strsignal(WTERMSIG(status)) + ')';
  } else {
    cause = "ended with exit code " + std::to_string(WEXITSTATUS(status));
  }
  while (stderr_tail_.ends_with('\n')) stderr_tail_.pop_back();
  const std::size_t line = stderr_tail_.rfind('\n');
  const std::string last = stderr_tail_.substr(line == std::string::npos ? 0 : line + 1);
  return last.empty() ? cause : cause + "; its last output: " + last;
}

void Worker::add_descriptors(std::vector<int>& list) const {
  if (to_worker_ >= 0) list.push_back(to_worker_);
  if (from_worker_ >= 0) list.push_back(from_worker_);
  if (worker_errors_ >= 0) list.push_back(worker_errors_);
}

}  // namespace ordeal::tools
