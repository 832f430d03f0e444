#include "tests/conformance/case.hpp"

#include <sys/resource.h>

namespace conformance {
namespace {

const Case* last_case = nullptr;

}  // namespace

char buffer[1 << 20];
volatile sig_atomic_t signals_seen = 0;

Case::Case(const char* case_name, void (*case_body)(), bool is_case_compared)
    : name(case_name), body(case_body), is_compared(is_case_compared), next(last_case) {
  last_case = this;
}

void show(const char* expression, long value) {
  if (value == -1) {
    dprintf(1, "%s: %s\n", expression, strerrorname_np(errno));
  } else {
    dprintf(1, "%s: %ld\n", expression, value);
  }
}

int must(const char* expression, long value) {
  if (value >= 0) return static_cast<int>(value);
  show(expression, value);
  _exit(1);
}

Pair pipe_pair(int flags) {
  int ends[2];
  MUST(pipe2(ends, flags));
  return {ends[0], ends[1]};
}

Pair unix_pair(int kind) {
  int ends[2];
  MUST(socketpair(AF_UNIX, kind, 0, ends));
  return {ends[0], ends[1]};
}

Pair tcp_pair() {
  const int listener = tcp_listener(), client = socket(AF_INET, SOCK_STREAM, 0);
  MUST(connect_to(client, listener));
  const int server = MUST(accept(listener, nullptr, nullptr));
  close(listener);
  return {client, server};
}

int bound_socket(int kind) {
  const int bound = MUST(socket(AF_INET, kind, 0));
  Endpoint any;
  MUST(bind(bound, any.raw(), any.size));
  return bound;
}

int tcp_listener(int backlog) {
  const int listener = bound_socket(SOCK_STREAM);
  MUST(listen(listener, backlog));
  return listener;
}

Endpoint endpoint_of(int socket) {
  Endpoint local;
  MUST(getsockname(socket, local.raw(), &local.size));
  return local;
}

int connect_to(int socket, int target) {
  Endpoint peer = endpoint_of(target);
  return connect(socket, peer.raw(), peer.size);
}

int set_option(int socket, int level, int name, int value) {
  return setsockopt(socket, level, name, &value, sizeof value);
}

int get_option(int socket, int level, int name) {
  int value = 0;
  socklen_t size = sizeof value;
  return getsockopt(socket, level, name, &value, &size) == 0 ? value : -1;
}

void set_timeout(int socket, int name, int timeout_ms) {
  const timeval limit{timeout_ms / 1000, timeout_ms % 1000 * 1000};
  MUST(setsockopt(socket, SOL_SOCKET, name, &limit, sizeof limit));
}

void set_nonblocking(int descriptor) { MUST(fcntl(descriptor, F_SETFL, O_NONBLOCK)); }

long put(int descriptor, const char* text) { return write(descriptor, text, strlen(text)); }

void show_read(int descriptor, std::size_t limit) {
  const long count = read(descriptor, buffer, limit);
  if (count < 0) return show("read", count);
  dprintf(1, "read: %ld \"%.*s\"\n", count, static_cast<int>(count), buffer);
}

long fill(int descriptor) {
  set_nonblocking(descriptor);
  long total = 0;
  for (long count = 0; (count = write(descriptor, buffer, 4096)) > 0;) total += count;
  return total;
}

long drain(int descriptor) {
  long total = 0;
  while (const int count = MUST(read(descriptor, buffer, sizeof buffer))) total += count;
  return total;
}

int events_of(int descriptor) {
  pollfd entry{descriptor, POLLIN | POLLOUT | POLLRDHUP, 0};
  MUST(poll(&entry, 1, 0));
  return entry.revents;
}

void await(int descriptor, int events) {
  pollfd entry{descriptor, static_cast<short>(events), 0};
  while ((entry.revents & events) == 0) MUST(poll(&entry, 1, 30'000) - 1);
}

int watch(int epoll, int descriptor, std::uint32_t events, int label, int how) {
  epoll_event event{events, {.fd = label}};
  return epoll_ctl(epoll, how, descriptor, &event);
}

void show_epoll(int epoll, int timeout_ms, int limit) {
  epoll_event events[8];
  const int count = epoll_wait(epoll, events, limit, timeout_ms);
  show("epoll_wait", count);
  for (int i = 0; i < count; ++i) dprintf(1, "  %d: %#x\n", events[i].data.fd, events[i].events);
}

long now_ms(clockid_t clock) {
  timespec now{};
  MUST(clock_gettime(clock, &now));
  return now.tv_sec * 1000 + now.tv_nsec / 1'000'000;
}

void sleep_ms(int span_ms) { usleep(static_cast<useconds_t>(span_ms) * 1000); }

void handle(int signal, void (*handler)(int), int flags) {
  struct sigaction action {};
  action.sa_handler = handler;
  action.sa_flags = flags;
  MUST(sigaction(signal, &action, nullptr));
}

void count_signal(int signal, int flags) {
  handle(
      signal, [](int) { signals_seen = signals_seen + 1; }, flags);
}

void start_alarms() {
  const itimerval period{{0, 5000}, {0, 5000}};
  MUST(setitimer(ITIMER_REAL, &period, nullptr));
}

sigset_t set_of(int signal) {
  sigset_t set;
  sigemptyset(&set);
  if (signal != 0) sigaddset(&set, signal);
  return set;
}

sigset_t block_signal(int signal) {
  const sigset_t set = set_of(signal);
  pthread_sigmask(SIG_BLOCK, &set, nullptr);
  return set;
}

void show_exit(pid_t child) {
  int status = 0;
  MUST(waitpid(child, &status, 0));
  WIFEXITED(status) ? show("exit code", WEXITSTATUS(status)) : show("signal", WTERMSIG(status));
}

}  // namespace conformance

int main(int count, char** arguments) {
  using namespace conformance;
  const sigset_t none = set_of(0);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  signal(SIGPIPE, SIG_IGN);
  const rlimit no_core{0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
  umask(022);
  for (const Case* each = last_case; each != nullptr; each = each->next) {
    if (count == 1 && each->is_compared) puts(each->name);
    if (count == 1 || strcmp(arguments[1], each->name) != 0) continue;
    each->body();
    return 0;
  }
  if (count > 1) dprintf(2, "there is no case %s\n", arguments[1]);
  return count > 1;
}
