// Conformance cases for /proc and /sys, and the probes of tests/sim/process/machine_test.cpp.

#include <dirent.h>
#include <elf.h>
#include <sys/auxv.h>
#include <sys/inotify.h>
#include <sys/sendfile.h>
#include <sys/statfs.h>
#include <sys/uio.h>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

// Returns the text of the file whose path is `format` with `id`. It is valid until the next call.
const char* proc_text(const char* format, int id = 0) {
  char path[64];
  snprintf(path, sizeof path, format, id);
  const int file = MUST(open(path, O_RDONLY));
  long size = 0;
  for (long count = 0; (count = MUST(read(file, buffer + size, 4096))) > 0;) size += count;
  buffer[size] = '\0';
  close(file);
  return buffer;
}

char state_of(pid_t id) { return strrchr(proc_text("/proc/%d/stat", id), ')')[2]; }

int count_entries(DIR* folder) {
  int count = 0;
  for (rewinddir(folder); readdir(folder) != nullptr;) ++count;
  return count;
}

CASE(proc_follows_child) {
  const pid_t child = in_child([] { pause(); });
  while (state_of(child) != 'S') sleep_ms(1);
  SHOW(atoi(strstr(proc_text("/proc/%d/status", child), "PPid:") + 5) == getpid());
  kill(child, SIGSTOP);
  while (state_of(child) != 'T') sleep_ms(1);
  char path[64];
  snprintf(path, sizeof path, "/proc/%d", child);
  MUST(syscall(SYS_pidfd_send_signal, open(path, O_RDONLY), SIGKILL, nullptr, 0));
  while (state_of(child) != 'Z') sleep_ms(1);
  SHOW(atoi(strrchr(proc_text("/proc/%d/stat", child), ' ')));  // The exit status.
  snprintf(path, sizeof path, "/proc/%d/stat", child);
  const int kept = open(path, O_RDONLY);
  show_exit(child);
  SHOW(read(kept, buffer, 100));
  SHOW(access(path, R_OK));
}

CASE(proc_lists_inotify_watches) {
  const int instance = MUST(inotify_init());
  MUST(inotify_add_watch(instance, ".", IN_CREATE));
  const char* text = proc_text("/proc/self/fdinfo/%d", instance);
  SHOW(strstr(text, "\ninotify wd:1 ino:") != nullptr);
  SHOW(strstr(text, " mask:100 ") != nullptr);
}

CASE(proc_is_fresh_at_offset_zero) {
  const int file = open("/proc/self/comm", O_RDONLY);
  pthread_setname_np(pthread_self(), "first");
  show_read(file, 2);
  show_read(file);
  SHOW(atoi(proc_text("/proc/self/fdinfo/%d", file) + strlen("pos:")));
  pthread_setname_np(pthread_self(), "second");
  SHOW(lseek(file, 0, SEEK_SET));
  show_read(file);
  pthread_setname_np(pthread_self(), "the third");
  SHOW(pread(file, buffer, 100, 0));
  struct stat by_descriptor {
  }, by_name{};
  fstat(file, &by_descriptor);
  stat("/proc/self/comm", &by_name);
  SHOW(by_descriptor.st_mode);
  SHOW(by_descriptor.st_size);
  SHOW(by_descriptor.st_ino == by_name.st_ino);
}

CASE(proc_pread_of_duplicates) {
  const int file = MUST(open("/proc/version", O_RDONLY));
  for (int i = 0; i < 12; ++i) SHOW(pread(dup(file), buffer, 5, 1));
  show_exit(in_child([=] { SHOW(pread(file, buffer, 5, 1)); }));
}

CASE(proc_lists_threads_and_descriptors) {
  DIR* threads = opendir("/proc/self/task");
  DIR* descriptors = opendir("/dev/fd");
  const int before = count_entries(descriptors);
  const Pair p = pipe_pair();
  SHOW(count_entries(descriptors) - before);
  const pthread_t thread = in_thread([=] {
    read(p.a, buffer, 1);
    char name[16];
    pthread_getname_np(pthread_self(), name, sizeof name);
    dprintf(1, "%s %s", name, proc_text("/proc/thread-self/comm"));
  });
  SHOW(count_entries(threads));
  SHOW(pthread_setname_np(thread, "worker"));
  put(p.b, "x");
  join(thread);
}

CASE(proc_finds_owner_of_socket) {
  const int listener = tcp_listener();
  char text[64];
  snprintf(text, sizeof text, "0100007F:%04X 00000000:0000 0A",
           ntohs(endpoint_of(listener).name.sin_port));
  long inode = 0;
  sscanf(strstr(proc_text("/proc/net/tcp"), text), "%*s %*s %*s %*s %*s %*s %*s %*s %ld", &inode);
  snprintf(text, sizeof text, "/proc/self/fd/%d", listener);
  char link[64] = {};
  readlink(text, link, sizeof link);
  snprintf(text, sizeof text, "socket:[%ld]", inode);
  SHOW(strcmp(link, text));
}

CASE(proc_auxiliary_vector) {
  const auto* entry = reinterpret_cast<const Elf64_auxv_t*>(proc_text("/proc/self/auxv"));
  while (entry->a_type != AT_SYSINFO_EHDR && entry->a_type != AT_NULL) ++entry;
  SHOW(entry->a_un.a_val == getauxval(AT_SYSINFO_EHDR));
  struct statfs system {};
  statfs("/proc", &system);
  SHOW(system.f_type);
}

CASE(proc_reopens_pipe_through_link) {
  const Pair p = pipe_pair();
  char path[64];
  snprintf(path, sizeof path, "/dev/fd/%d", p.b);
  MUST(symlink(path, "log"));
  put(MUST(open("log", O_WRONLY | O_APPEND)), "line");
  show_read(p.a);
}

PROBE(read_many_zeros_in_pieces) {
  constexpr long kBytes = 128 << 20;
  const iovec piece{std::malloc(kBytes), kBytes};
  const int zeros = MUST(open("/dev/zero", O_RDONLY));
  dprintf(1, "%ld ", kBytes - readv(zeros, &piece, 1));
  dprintf(1, "%ld\n", kBytes - pread(zeros, piece.iov_base, kBytes, 0));
}

// Prints the release of the kernel, read in every indirect way.
PROBE(indirect_paths) {
  symlink("/proc/version", "link");
  const int folder = open("/proc", O_PATH), handle = open("/proc/version", O_PATH);
  const auto print = [](const char* text) { dprintf(1, "%.5s ", text + strlen("Linux version ")); };
  print(proc_text("link"));
  print(proc_text("/proc/self/fd/%d", handle));
  print(proc_text("/proc/self/fd/%d/version", folder));
  print(proc_text("/proc/self/root/proc/self/../version"));
  read(openat(folder, "version", O_RDONLY), buffer, 100);
  print(buffer);
  fchdir(folder);
  print(proc_text("version"));
}

// Prints values that differ between runs if they come from the host.
PROBE(host_state) {
  symlink("/dev/urandom", "random");
  long random = 0;
  pread(open("random", O_RDONLY), &random, sizeof random, 0);
  sendfile(1, open("/dev/urandom", O_RDONLY), nullptr, 8);
  mmap(nullptr, 1, PROT_READ, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  tcp_pair();
  dprintf(1, "%ld\n", random);
  system("cd /proc; ls -liR . 2>&1; cat [a-z]* $PPID/* $PPID/net/* 1/* sys/kernel/random/* 2>&1");
}

}  // namespace
}  // namespace conformance
