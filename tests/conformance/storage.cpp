// Runs the scripts of tests/sim/process/durability_test.cpp with system calls.

#include <linux/aio_abi.h>
#include <sys/sendfile.h>
#include <sys/uio.h>

#include <initializer_list>

#include "tests/conformance/ring.hpp"

namespace conformance {
namespace {

constexpr long kMappedBytes = 3 * 4096;
char* view = nullptr;  // The current mapping.

// A command of a script, e.g. "write a 0 text".
struct Step {
  char verb[32] = "", name[32] = "", argument[32] = "", text[2048] = "";
  long number() const { return atol(argument); }
  int open_file(int flags = 0) const { return MUST(open(name, O_RDWR | flags, 0644)); }
};

void write_step(const Step& step, int open_flags, int write_flags) {
  const int file = step.open_file(open_flags);
  const iovec piece{const_cast<char*>(step.text), strlen(step.text)};
  MUST(pwritev2(file, &piece, 1, step.number(), write_flags));
  close(file);
}

void submit_step(const Step& step, int operation, int file, int write_flags) {
  aio_context_t context = 0;
  MUST(syscall(SYS_io_setup, 1, &context));
  iocb request{};
  request.aio_lio_opcode = operation;
  request.aio_rw_flags = write_flags;
  request.aio_fildes = file;
  request.aio_buf = reinterpret_cast<std::uintptr_t>(step.text);
  request.aio_nbytes = strlen(step.text);
  request.aio_offset = step.number();
  iocb* requests = &request;
  MUST(syscall(SYS_io_submit, context, 1, &requests));
  io_event event{};
  MUST(syscall(SYS_io_getevents, context, 1, 1, &event, nullptr));
  MUST(event.res);
}

void send_step(const Step& step) {
  const int source = MUST(memfd_create("source", 0)), file = step.open_file(O_DSYNC);
  put(source, step.text);
  off_t from = 0;
  lseek(file, step.number(), SEEK_SET);
  MUST(sendfile(file, source, &from, strlen(step.text)));
}

void copy_step(const Step& step) {
  off_t to = step.number();
  MUST(copy_file_range(open("a", O_RDONLY), nullptr, step.open_file(O_DSYNC), &to, 1, 0));
}

void ring_step(const Step& step, int operation, int open_flags) {
  Ring ring;
  const char* text = operation == IORING_OP_WRITE ? step.text : nullptr;
  ring.add(operation, step.open_file(open_flags), text, strlen(step.text), step.number());
  MUST(ring.result());
}

// Submits a write with `flags` and a sync together.
void ring_batch_step(const Step& step, int flags) {
  Ring ring;
  const int file = step.open_file();
  ring.add(IORING_OP_WRITE, file, step.text, strlen(step.text), step.number()).flags = flags;
  ring.add(IORING_OP_FSYNC, file);
  MUST(ring.result());
}

void punch_step(const Step& step) {
  MUST(fallocate(step.open_file(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, step.number(),
                 atol(step.text)));
}

void refused_truncate_step(const Step& step) {
  MUST(chmod(step.name, 0444));
  MUST(truncate(step.name, step.number()) == 0 ? -1 : 0);
}

void rename_through_proc_step(const Step& step) {
  char source[80];
  snprintf(source, sizeof source, "/proc/self/fd/%d/%s", open(".", O_RDONLY), step.name);
  MUST(rename(source, step.argument));
}

void set_view(void* address) {
  MUST(address == MAP_FAILED ? -1 : 0);
  view = static_cast<char*>(address);
}

void map_step(const Step& step, int protection, int flags) {
  const int file = step.open_file();
  set_view(mmap(nullptr, kMappedBytes, protection, flags, file, step.number()));
  close(file);
}

void store_step(const Step& step) { memcpy(view + step.number(), step.text, strlen(step.text)); }

// Prints each file that exists as " NAME=CONTENTS".
void show_files(const Step&) {
  for (const char* name : {"a", "b", "c", "d/c"}) {
    const int file = open(name, O_RDONLY);
    if (file < 0) continue;
    dprintf(1, " %s=", name);
    write(1, buffer, MUST(read(file, buffer, sizeof buffer)));
  }
}

using S = const Step&;
constexpr int kReadWrite = PROT_READ | PROT_WRITE;
constexpr struct {
  const char* verb;
  void (*run)(S);
} kVerbs[] = {
    {"write", [](S s) { write_step(s, O_CREAT, 0); }},
    {"replace", [](S s) { write_step(s, O_TRUNC, 0); }},
    {"o_dsync", [](S s) { write_step(s, O_CREAT | O_DSYNC, 0); }},
    {"o_sync", [](S s) { write_step(s, O_SYNC, 0); }},
    {"o_dsync_append", [](S s) { write_step(s, O_APPEND | O_DSYNC, 0); }},
    {"rwf_dsync", [](S s) { write_step(s, 0, RWF_DSYNC); }},
    {"rwf_sync", [](S s) { write_step(s, 0, RWF_SYNC); }},
    {"aio", [](S s) { submit_step(s, IOCB_CMD_PWRITE, s.open_file(), 0); }},
    {"aio_o_dsync", [](S s) { submit_step(s, IOCB_CMD_PWRITE, s.open_file(O_DSYNC), 0); }},
    {"aio_rwf_dsync", [](S s) { submit_step(s, IOCB_CMD_PWRITE, s.open_file(), RWF_DSYNC); }},
    {"aio_fsync", [](S s) { submit_step(s, IOCB_CMD_FSYNC, s.open_file(), 0); }},
    {"aio_sync_directory", [](S s) { submit_step(s, IOCB_CMD_FSYNC, open(".", O_RDONLY), 0); }},
    {"sendfile_o_dsync", send_step},
    {"copy_o_dsync", copy_step},
    {"ring", [](S s) { ring_step(s, IORING_OP_WRITE, 0); }},
    {"ring_o_dsync", [](S s) { ring_step(s, IORING_OP_WRITE, O_DSYNC); }},
    {"ring_fsync", [](S s) { ring_step(s, IORING_OP_FSYNC, 0); }},
    {"ring_unordered", [](S s) { ring_batch_step(s, 0); }},
    {"ring_linked", [](S s) { ring_batch_step(s, IOSQE_IO_LINK); }},
    {"ring_drained", [](S s) { ring_batch_step(s, IOSQE_IO_DRAIN); }},
    {"punch", punch_step},
    {"truncate", [](S s) { MUST(ftruncate(s.open_file(), s.number())); }},
    {"refused_truncate", refused_truncate_step},
    {"sync", [](S s) { MUST(fdatasync(s.open_file())); }},
    {"try_sync", [](S s) { fdatasync(s.open_file()); }},
    {"fsync", [](S s) { MUST(fsync(open(s.name, O_RDONLY))); }},
    {"sync_directory", [](S) { MUST(fsync(open(".", O_RDONLY))); }},
    {"syncfs", [](S s) { MUST(syncfs(open(s.name, O_RDONLY))); }},
    {"sync_file_range", [](S s) { MUST(sync_file_range(s.open_file(), 0, 0, 7)); }},
    {"rename", [](S s) { MUST(rename(s.name, s.argument)); }},
    {"rename_through_proc", rename_through_proc_step},
    {"exchange",
     [](S s) { MUST(renameat2(AT_FDCWD, s.name, AT_FDCWD, s.argument, RENAME_EXCHANGE)); }},
    {"remove", [](S s) { MUST(remove(s.name)); }},
    {"mkdir", [](S s) { MUST(mkdir(s.name, 0755)); }},
    {"sleep", [](S s) { sleep(atoi(s.name)); }},
    {"map", [](S s) { map_step(s, kReadWrite, MAP_SHARED); }},
    {"map_private", [](S s) { map_step(s, kReadWrite, MAP_PRIVATE); }},
    {"map_read_only", [](S s) { map_step(s, PROT_READ, MAP_SHARED); }},
    {"unprotect", [](S) { MUST(mprotect(view, kMappedBytes, kReadWrite)); }},
    {"protect", [](S) { MUST(mprotect(view, kMappedBytes, PROT_READ)); }},
    {"remap", [](S) { set_view(mremap(view, kMappedBytes, 1 << 24, MREMAP_MAYMOVE)); }},
    {"unmap", [](S) { MUST(munmap(view, kMappedBytes)); }},
    {"store", store_step},
    {"store_in_child", [](S s) { waitpid(in_child([&] { store_step(s); }), nullptr, 0); }},
    {"msync", [](S s) { MUST(msync(view + s.number(), 1, MS_SYNC)); }},
    {"try_msync", [](S s) { msync(view + s.number(), 1, MS_SYNC); }},
    {"ms_async", [](S s) { MUST(msync(view + s.number(), 1, MS_ASYNC)); }},
    {"show", show_files},
    {"exit", [](S) { _exit(0); }},
};

// Runs the lines of $SCRIPT, prints a newline, and keeps its files open and mapped.
PROBE(storage) {
  for (char* line = strtok(getenv("SCRIPT"), "\n"); line != nullptr; line = strtok(nullptr, "\n")) {
    Step step;
    sscanf(line, "%31s %31s %31s %2047s", step.verb, step.name, step.argument, step.text);
    int matches = 0;
    for (const auto& each : kVerbs) {
      if (strcmp(each.verb, step.verb) == 0) ++matches, each.run(step);
    }
    MUST(matches - 1);
  }
  put(1, "\n");
  pause();
}

}  // namespace
}  // namespace conformance
