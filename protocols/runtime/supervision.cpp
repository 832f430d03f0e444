#include "protocols/runtime/supervision.hpp"

#include <sys/socket.h>

#include <array>
#include <charconv>
#include <cstdlib>
#include <sstream>

#include "sim/core/loaded_objects.hpp"
#include "sim/core/terminating_exception.hpp"
#include "sim/real/fatal_signals.hpp"

namespace ordeal::protocols::runtime {
namespace {

// Returns the bytes that have arrived, without blocking. Control lines arrive atomically.
std::string read_available(int socket) {
  std::string bytes;
  for (char byte = 0; ::recv(socket, &byte, 1, MSG_DONTWAIT) == 1;) bytes += byte;
  return bytes;
}

pid_t supervised_process = 0;  // 0 without a Supervisor. A forked child has another id.

// Like send_control_line(), but async-signal-safe.
void send_number(std::string_view keyword, std::uint64_t number) {
  std::array<char, 64> line{};
  char* end = line.data() + keyword.copy(line.data(), 16);
  *end++ = ' ';
  end = std::to_chars(end, &line.back(), number).ptr;
  *end++ = '\n';
  ::send(STDIN_FILENO, line.data(), static_cast<std::size_t>(end - line.data()),
         MSG_DONTWAIT | MSG_NOSIGNAL);
}

// Reports the first crash only. Without `stack`, captures the current one. That comes last, because
// the unwinder may fault on a corrupt stack.
void send_crash(sim::FailureKind kind, const sim::Backtrace* stack = nullptr) {
  if (std::exchange(supervised_process, 0) != ::getpid()) return;
  send_number("crash", static_cast<std::uint64_t>(kind));
  const sim::Backtrace frames = stack != nullptr ? *stack : sim::Backtrace::capture();
  for (std::size_t i = 0; i < frames.size; ++i) send_number("frame", frames.addresses[i]);
}

void send_message(const std::string& message) {
  constexpr int kLinesMax = 20;  // The socket must have space for the rest of the report.
  std::istringstream lines(message);
  std::string line;
  for (int i = 0; i < kLinesMax && std::getline(lines, line); ++i)
    send_control_line(STDIN_FILENO, "message " + line);
}

std::terminate_handler previous_terminate = nullptr;

void send_terminating_exception() {
  if (supervised_process == ::getpid() && std::current_exception()) {
    send_message(sim::terminating_exception_text());
    send_crash(sim::FailureKind::exception);
  }
  previous_terminate();
}

void send_fatal_signal(const siginfo_t& signal, bool is_stack_overflow) {
  if (supervised_process != ::getpid()) return;
  if (is_stack_overflow) return send_crash(sim::FailureKind::stack_overflow);
  send_number("signal", static_cast<std::uint64_t>(signal.si_signo));
  if ((signal.si_signo == SIGSEGV || signal.si_signo == SIGBUS) && signal.si_code > 0 &&
      signal.si_code != SI_KERNEL)
    send_number("address", reinterpret_cast<std::uintptr_t>(signal.si_addr));
  send_crash(sim::FailureKind::signal);
}

void send_exit() { send_crash(sim::FailureKind::exit); }

}  // namespace

void send_control_line(int socket, const std::string& line) {
  const std::string bytes = line + '\n';
  ::send(socket, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
}

Supervisor::Supervisor(Host& host) {
  // A server that restarts within a partition starts cut off. The reactor must not read these
  // lines: it would also accept peers, before Gateway::check_directories() has been called.
  std::istringstream pending(read_available(STDIN_FILENO));
  for (std::string line; std::getline(pending, line);) on_line(line);
  reader_.emplace(host.reactor(), STDIN_FILENO, std::bind_front(&Supervisor::on_line, this));
  host.gateway().filter(std::bind_front(&Supervisor::drops, this));
  host.world().watch_roles([](sim::Node& node) {
    send_control_line(STDIN_FILENO,
                      "role " + node.role() + ' ' + std::to_string(node.role_number()));
  });
  for (const auto& [bias, path] : sim::loaded_objects())
    send_control_line(STDIN_FILENO, "object " + std::to_string(bias) + ' ' + path);
  supervised_process = ::getpid();
  sim::real::observe_fatal_signals(&send_fatal_signal);
  std::atexit(&send_exit);
  if (previous_terminate == nullptr)
    previous_terminate = std::set_terminate(&send_terminating_exception);
  send_control_line(STDIN_FILENO, "ready");
}

Supervisor::~Supervisor() { supervised_process = 0; }

void Supervisor::report(const sim::Failure& failure) {
  send_message(failure.requirement.empty() ? failure.message : failure.requirement);
  send_crash(failure.kind, &failure.backtrace);
}

void Supervisor::on_line(const std::optional<std::string>& line) {
  has_ended_ = !line;
  std::istringstream tokens(line.value_or(""));
  std::string command;
  if (!(tokens >> command) || command != "cut") return;
  cut_.clear();
  for (std::uint32_t id = 0; tokens >> id;) cut_[id] = false;
}

bool Supervisor::drops(sim::NodeId to) {
  const auto found = cut_.find(to.value);
  if (found == cut_.end()) return false;
  if (!std::exchange(found->second, true))
    send_control_line(STDIN_FILENO, "dropped " + std::to_string(to.value));
  return true;
}

}  // namespace ordeal::protocols::runtime
