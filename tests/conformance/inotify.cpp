// Conformance cases for inotify(7).

#include <sys/inotify.h>

#include "tests/conformance/files.hpp"

namespace conformance {
namespace {

constexpr std::uint32_t kChangeEvents = IN_ALL_EVENTS & ~(IN_ACCESS | IN_OPEN | IN_CLOSE_NOWRITE);

// Prints the queued events. A cookie is shown as 1 if it is new, and as 2 if it is repeated.
void show_file_events(int instance, const char* label) {
  dprintf(1, "%s:", label);
  const long size = read(instance, buffer, sizeof buffer);
  inotify_event event{};
  for (long at = 0; at < size; at += sizeof event + event.len) {
    const std::uint32_t last_cookie = event.cookie;
    memcpy(&event, buffer + at, sizeof event);
    dprintf(1, " [%d %#x %d %s]", event.wd, event.mask,
            event.cookie == 0 ? 0 : 1 + (event.cookie == last_cookie),
            event.len > 0 ? buffer + at + sizeof event : "");
  }
  put(1, "\n");
}

#define SHOW_EVENTS(instance, ...) (MUST(__VA_ARGS__), show_file_events(instance, #__VA_ARGS__))

CASE(inotify_on_a_folder) {
  const int i = inotify_init1(IN_NONBLOCK);
  SHOW(inotify_add_watch(i, ".", kChangeEvents));
  const int f = create("a");
  SHOW_EVENTS(i, put(f, "x") + put(f, "y"));
  SHOW_EVENTS(i, rename("a", "b"));
  SHOW_EVENTS(i, ftruncate(f, 1) + fchmod(f, 0600) + close(dup(f)));
  SHOW_EVENTS(i, close(f));
  SHOW_EVENTS(i, close(create("b", "", O_TRUNC)));
  SHOW_EVENTS(i, utimes("b", nullptr));
  SHOW_EVENTS(i, link("b", "c") + symlink("b", "d") + mkfifo("e", 0600));
  SHOW_EVENTS(i, renameat2(AT_FDCWD, "c", AT_FDCWD, "d", RENAME_EXCHANGE));
  SHOW_EVENTS(i, mkdir("f", 0755) + close(create("f/unwatched")) + rename("f", "g"));
  SHOW_EVENTS(i, unlink("g/unwatched") + rmdir("g") + unlink("b"));
}

CASE(inotify_on_a_file) {
  const int i = inotify_init1(IN_NONBLOCK), f = create("a");
  close(create("c"));
  SHOW(inotify_add_watch(i, "a", kChangeEvents));
  SHOW(inotify_add_watch(i, "c", kChangeEvents));
  SHOW_EVENTS(i, put(f, "x"));
  SHOW_EVENTS(i, rename("a", "c"));
  SHOW_EVENTS(i, unlink("c"));
  SHOW_EVENTS(i, put(f, "y"));
  SHOW_EVENTS(i, close(f));
  MUST(mkdir("d", 0755));
  SHOW(inotify_add_watch(i, "d", kChangeEvents));
  SHOW_EVENTS(i, rmdir("d"));
}

CASE(inotify_watches) {
  const int i = inotify_init1(IN_NONBLOCK), f = create("a");
  SHOW(inotify_add_watch(i, "missing", IN_MODIFY));
  SHOW(inotify_add_watch(i, "a", IN_MODIFY | IN_ONLYDIR));
  SHOW(inotify_add_watch(f, "a", IN_MODIFY));
  SHOW(inotify_add_watch(i, "a", IN_MODIFY));
  SHOW(inotify_add_watch(i, "a", IN_ATTRIB | IN_MASK_CREATE));
  SHOW(inotify_add_watch(i, "./a", IN_ATTRIB | IN_MASK_ADD));
  SHOW_EVENTS(i, put(f, "x") + fchmod(f, 0600));
  SHOW_EVENTS(i, inotify_rm_watch(i, 1));
  SHOW(inotify_rm_watch(i, 1));
  SHOW(inotify_add_watch(i, ".", IN_CREATE | IN_ONESHOT));
  MUST(mkdir("b", 0755) + mkdir("c", 0755));
  int size = 0;
  SHOW(ioctl(i, FIONREAD, &size) + size);
  show_read(i, 20);
  show_file_events(i, "once");
  show_read(i);
}

CASE(inotify_wakes_its_readers) {
  const int i = inotify_init(), epoll = epoll_create1(0);
  MUST(inotify_add_watch(i, ".", IN_CREATE));
  watch(epoll, i, EPOLLIN | EPOLLET);
  const pid_t child = in_child([] {
    sleep_ms(5);
    create("a");
  });
  show_epoll(epoll, 30'000);
  show_file_events(i, "child");
  show_exit(child);
}

}  // namespace
}  // namespace conformance
