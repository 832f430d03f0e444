// Conformance cases for files, locks and kernel AIO.

#include "tests/conformance/files.hpp"

#include <dirent.h>
#include <linux/aio_abi.h>
#include <sys/file.h>
#include <sys/random.h>
#include <sys/uio.h>

namespace conformance {
namespace {

int lock_range(int file, int command, off_t begin) {
  struct flock range {
    F_WRLCK, SEEK_SET, begin, 10, 0
  };
  return fcntl(file, command, &range);
}

long submit(aio_context_t context, iocb request) {
  iocb* requests[] = {&request};
  return syscall(SYS_io_submit, context, 1, requests);
}

void show_completion(aio_context_t context) {
  io_event event{};
  SHOW(syscall(SYS_io_getevents, context, 1, 1, &event, nullptr));
  SHOW(event.data);
  SHOW(event.res);
}

CASE(file_positions) {
  const int f = create("file", "abcdef");
  SHOW(pwrite(f, "X", 1, 1));
  SHOW(lseek(f, 0, SEEK_CUR));
  lseek(dup(f), 3, SEEK_SET);
  put(f, "Y");
  show_read(f);
  show_file("file");
  SHOW(pwrite(f, "X", 1, -1));
}

CASE(file_read_at_a_large_offset) {
  const int f = create("file", "abc");
  lseek(f, 0, SEEK_SET);
  const iovec piece{buffer, 3};
  SHOW(preadv2(f, &piece, 1, 0xffffffff, 0));
  const Pair p = pipe_pair();
  put(p.b, "x");
  SHOW(preadv2(p.a, &piece, 1, 0xffffffff, 0));
}

CASE(file_append) {
  const int f = create("file", "a", O_APPEND);
  put(create("file", "bb"), "c");
  put(f, "d");
  pwrite(f, "e", 1, 0);
  show_file("file");
  SHOW(fcntl(f, F_GETFL) & O_APPEND);
}

CASE(file_truncation) {
  const int f = create("file", "abcdef");
  SHOW(ftruncate(f, 4));
  SHOW(truncate("file", 2));
  show_file("file");
  create("file", "", O_TRUNC);
  put(f, "x");
  SHOW(status_of("file").st_size);
  SHOW(ftruncate(open("file", O_RDONLY), 0));
}

CASE(file_open_errors) {
  create("file");
  SHOW(open("file", O_CREAT | O_EXCL, 0600));
  SHOW(open("missing/file", O_CREAT, 0600));
  SHOW(open(".", O_WRONLY));
  SHOW(open("file/x", O_RDONLY));
  SHOW(put(open("file", O_RDONLY), "x"));
  show_read(open("file", O_WRONLY));
  SHOW(open("", O_CREAT, 0600));
}

CASE(file_rename) {
  const int f = create("a", "new");
  create("b", "old");
  SHOW(renameat2(AT_FDCWD, "a", AT_FDCWD, "b", RENAME_NOREPLACE));
  SHOW(rename("a", "b"));
  SHOW(rename("a", "b"));
  put(f, "er");
  show_file("b");
}

CASE(file_links) {
  const int f = create("a", "one");
  SHOW(link("a", "b"));
  SHOW(symlink("b", "c"));
  SHOW(status_of("a").st_nlink);
  unlink("a");
  show_file("c");
  unlink("b");
  SHOW(put(f, "two"));
  SHOW(fsync(f));
  SHOW(access("c", F_OK));
}

CASE(file_folders) {
  SHOW(mkdir("d/", 0755));
  const int folder = open("d", O_DIRECTORY);
  SHOW(put(openat(folder, "file", O_WRONLY | O_CREAT, 0600), "x"));
  SHOW(fsync(folder));
  SHOW(rmdir("d"));
  dirent** entries = nullptr;
  SHOW(scandir("d", &entries, nullptr, alphasort));
  SHOW(unlinkat(folder, "file", 0));
  SHOW(rmdir("d"));
}

CASE(file_syncs) {
  const int f = create("file", "a", O_DSYNC);
  const iovec piece{buffer, 5};
  SHOW(pwritev2(f, &piece, 1, 1, RWF_DSYNC));
  SHOW(fdatasync(f));
  SHOW(fsync(99));
  SHOW(status_of("file").st_size);
}

CASE(file_allocation) {
  const int f = create("file");
  SHOW(posix_fallocate(f, 0, 10'000));
  SHOW(posix_fallocate(f, 0, 0));
  SHOW(status_of("file").st_size);
}

CASE(file_times) {
  const int f = create("file", "x");
  SHOW(labs(status_of("file").st_mtime - time(nullptr)) < 30);
  const timespec times[] = {{5, 0}, {1000, 0}};
  SHOW(futimens(f, times));
  SHOW(status_of("file").st_mtime);
  sleep_ms(1);
  put(f, "y");
  SHOW(status_of("file").st_mtime > 1000);
}

CASE(file_mapping_sees_writes) {
  const int f = create("file", "a");
  const auto* mapped = static_cast<volatile char*>(mmap(nullptr, 1, PROT_READ, MAP_SHARED, f, 0));
  pwrite(f, "b", 1, 0);
  SHOW(*mapped);
}

CASE(file_devices) {
  SHOW(put(open("/dev/null", O_WRONLY | O_TRUNC), "x"));
  SHOW(put(open("/dev/full", O_WRONLY), "x"));
  SHOW(read(open("/dev/urandom", O_RDONLY), buffer, 16));
  SHOW(getrandom(buffer + 16, 16, 0));
  SHOW(memcmp(buffer, buffer + 16, 16) != 0);
}

CASE(lock_whole_file) {
  const int f = create("file"), other = create("file");
  SHOW(flock(f, LOCK_EX));
  SHOW(flock(other, LOCK_SH | LOCK_NB));
  const pthread_t closer = in_thread([=] {
    sleep_ms(5);
    close(f);
  });
  SHOW(flock(other, LOCK_EX));
  join(closer);
}

CASE(lock_ends_with_process) {
  const Pair p = pipe_pair();
  const pid_t child = in_child([=] {
    lock_range(create("file"), F_SETLK, 0);
    put(p.b, "locked");
    pause();
  });
  show_read(p.a);
  const int f = create("file");
  SHOW(lock_range(f, F_SETLK, 5));
  SHOW(lock_range(f, F_SETLK, 10));
  kill(child, SIGTERM);
  SHOW(lock_range(f, F_SETLKW, 5));
}

// Returns a child that holds the range at 10, and soon waits for the caller's range at 0. It exits
// with 1 after EDEADLK.
pid_t start_lock_rival(int file) {
  const Pair p = pipe_pair();
  MUST(lock_range(file, F_SETLK, 0));
  const pid_t child = in_child([=] {
    MUST(lock_range(file, F_SETLK, 10));
    put(p.b, "locked");
    _exit(lock_range(file, F_SETLKW, 0) == -1 && errno == EDEADLK);
  });
  show_read(p.a);
  sleep_ms(12);
  return child;
}

CASE(lock_deadlock_fails_one_process) {
  const int f = create("file");
  const pid_t child = start_lock_rival(f);
  const bool has_failed = lock_range(f, F_SETLKW, 10) == -1 && errno == EDEADLK;
  close(f);
  int status = 0;
  MUST(waitpid(child, &status, 0));
  SHOW(has_failed + WEXITSTATUS(status));
}

CASE(lock_that_was_released_is_no_deadlock) {
  const pid_t child = start_lock_rival(create("file"));
  close(create("file"));  // Releases the locks of this process.
  SHOW(lock_range(create("file"), F_SETLKW, 10));
  show_exit(child);
}

CASE(lock_of_description) {
  const int f = create("file"), other = create("file");
  SHOW(lock_range(f, F_OFD_SETLK, 0));
  SHOW(lock_range(other, F_OFD_SETLK, 0));
  close(f);
  SHOW(lock_range(other, F_OFD_SETLKW, 0));
}

CASE(aio_write_and_read) {
  aio_context_t context = 0;
  MUST(syscall(SYS_io_setup, 4, &context));
  const int done = eventfd(0, 0);
  iocb request{};
  request.aio_data = 7;
  request.aio_lio_opcode = IOCB_CMD_PWRITE;
  request.aio_rw_flags = RWF_DSYNC;
  request.aio_fildes = create("file", "0123");
  request.aio_buf = reinterpret_cast<std::uintptr_t>(strcpy(buffer, "abc"));
  request.aio_nbytes = 3;
  request.aio_offset = 2;
  request.aio_flags = IOCB_FLAG_RESFD;
  request.aio_resfd = done;
  SHOW(submit(context, request));
  await(done, POLLIN);
  show_completion(context);
  show_file("file");
  request.aio_lio_opcode = IOCB_CMD_PREAD;
  request.aio_offset = 3;
  SHOW(submit(context, request));
  show_completion(context);
  SHOW(buffer[0]);
}

CASE(aio_errors) {
  aio_context_t context = 0;
  MUST(syscall(SYS_io_setup, 4, &context));
  io_event event{};
  timespec span{0, 2'000'000};
  SHOW(syscall(SYS_io_getevents, context, 1, 1, &event, &span));
  iocb request{};
  request.aio_lio_opcode = IOCB_CMD_FSYNC;
  request.aio_fildes = 99;
  SHOW(submit(context, request));
  request.aio_fildes = create("file", "x");
  SHOW(submit(context, request));
  show_completion(context);
  SHOW(syscall(SYS_io_destroy, context));
  SHOW(submit(context, request));
}

CASE(aio_destruction_ends_a_wait) {
  aio_context_t context = 0;
  MUST(syscall(SYS_io_setup, 4, &context));
  const pthread_t waiter =
      in_thread([=] { SHOW(syscall(SYS_io_getevents, context, 1L, 1L, buffer, nullptr)); });
  sleep_ms(5);
  MUST(syscall(SYS_io_destroy, context));
  join(waiter);
}

CASE(aio_wait_with_a_signal_mask) {
  aio_context_t context = 0;
  MUST(syscall(SYS_io_setup, 4, &context));
  SHOW(syscall(SYS_io_submit, context, -(1L << 32), nullptr));
  SHOW(syscall(SYS_io_getevents, context, 1L << 32, 1L, buffer, nullptr));
  count_signal(SIGUSR1);
  block_signal(SIGUSR1);
  raise(SIGUSR1);
  const sigset_t none = set_of(0);
  const struct {
    const sigset_t* set;
    std::size_t size;
  } mask{&none, 8};
  SHOW(syscall(SYS_io_pgetevents, context, 1L, 1L, buffer, nullptr, &mask));
  SHOW(signals_seen);
}

}  // namespace
}  // namespace conformance
