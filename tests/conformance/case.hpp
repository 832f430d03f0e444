#pragma once
// Defines the cases of the conformance suite. Each is a small program that must print the same on
// the real kernel and in the simulator; tests/sim/process/conformance_test.cpp compares the two.
//
//   ordeal_conformance         lists the cases
//   ordeal_conformance CASE    runs one in the working directory, which must be empty
//
// A case must print the same on a loaded machine and on every kernel since 5.15. It therefore waits
// for events instead of sleeping, prints only lower bounds of durations, and prints no ids or
// ports.

#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>

namespace conformance {

struct Case {
  Case(const char* case_name, void (*case_body)(), bool is_case_compared);
  const char* name;
  void (*body)();
  bool is_compared;
  const Case* next;
};

#define CONFORMANCE_DEFINE(name, is_compared)               \
  void case_##name();                                       \
  const Case entry_##name(#name, case_##name, is_compared); \
  void case_##name()
#define CASE(name) CONFORMANCE_DEFINE(name, true)
/// Defines a program that other tests run in the simulator only. It is not listed.
#define PROBE(name) CONFORMANCE_DEFINE(name, false)

/// Prints an expression and its value, or the name of errno if the value is -1.
#define SHOW(...) show(#__VA_ARGS__, static_cast<long>(__VA_ARGS__))
/// Returns the value of an expression. Ends the program with a failure if it is negative.
#define MUST(...) must(#__VA_ARGS__, static_cast<long>(__VA_ARGS__))
void show(const char* expression, long value);
int must(const char* expression, long value);

extern char buffer[1 << 20];
/// The number of times that a handler from count_signal() has run.
extern volatile sig_atomic_t signals_seen;

/// Two descriptors. For a pipe, `a` is the read end; for TCP, it is the client.
struct Pair {
  int a, b;
};
Pair pipe_pair(int flags = 0);
Pair unix_pair(int kind = SOCK_STREAM);
Pair tcp_pair();

/// An IPv4 address. The default is any port of the loopback interface.
struct Endpoint {
  sockaddr_in name{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  socklen_t size = sizeof name;
  sockaddr* raw() { return reinterpret_cast<sockaddr*>(&name); }
};
/// Returns a socket that is bound to a free loopback port.
int bound_socket(int kind);
int tcp_listener(int backlog = 16);
Endpoint endpoint_of(int socket);
/// Connects `socket` to the address of the socket `target`, and returns the result of connect().
int connect_to(int socket, int target);
int set_option(int socket, int level, int name, int value);
int get_option(int socket, int level, int name);
void set_timeout(int socket, int name, int timeout_ms);
void set_nonblocking(int descriptor);

long put(int descriptor, const char* text);
/// Reads once and prints the text or the error.
void show_read(int descriptor, std::size_t limit = 100);
/// Writes to a descriptor, which becomes non-blocking, until that fails. Returns the byte count.
long fill(int descriptor);
/// Reads until the end of the stream and returns the byte count.
long drain(int descriptor);
/// Returns the events that poll() reports now.
int events_of(int descriptor);
/// Waits until poll() reports one of `events`.
void await(int descriptor, int events);
/// Adds a descriptor to an epoll instance, with `label` as its user value.
int watch(int epoll, int descriptor, std::uint32_t events, int label = 0, int how = EPOLL_CTL_ADD);
/// Prints the result of epoll_wait().
void show_epoll(int epoll, int timeout_ms = 0, int limit = 8);

long now_ms(clockid_t clock = CLOCK_MONOTONIC);
void sleep_ms(int span_ms);
void handle(int signal, void (*handler)(int), int flags = 0);
void count_signal(int signal, int flags = 0);
/// Raises SIGALRM every 5 ms, so that a blocking call is interrupted whenever it begins.
void start_alarms();
sigset_t set_of(int signal);
sigset_t block_signal(int signal);
/// Waits for a child and prints how it ended.
void show_exit(pid_t child);

/// Runs `body` in a child process, which then exits with 0.
template <class F>
pid_t in_child(F body) {
  const pid_t child = MUST(fork());
  if (child != 0) return child;
  body();
  _exit(0);
}

template <class F>
pthread_t in_thread(F body) {
  const auto run = [](void* stored) -> void* {
    (*static_cast<F*>(stored))();
    return nullptr;
  };
  pthread_t thread{};
  MUST(-pthread_create(&thread, nullptr, run, new F(body)));
  return thread;
}
inline void join(pthread_t thread) { MUST(-pthread_join(thread, nullptr)); }

}  // namespace conformance
