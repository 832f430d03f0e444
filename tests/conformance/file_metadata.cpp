// Conformance cases for the times, attributes and space of files, and for folders.

#include <dirent.h>
#include <sys/xattr.h>
#include <utime.h>

#include "tests/conformance/files.hpp"

namespace conformance {
namespace {

// Prints whether `change` advances the modification time and the change time of `path`.
template <class F>
void show_time_changes(const char* label, const char* path, F change) {
  const struct stat before = status_of(path);
  sleep_ms(25);  // The real clock of file times is coarse.
  MUST(change());
  const struct stat after = status_of(path);
  const auto differs = [](timespec a, timespec b) { return memcmp(&a, &b, sizeof a) != 0; };
  dprintf(1, "%s: mtime %d, ctime %d\n", label, differs(before.st_mtim, after.st_mtim),
          differs(before.st_ctim, after.st_ctim));
}

void show_all_time_changes() {
  show_time_changes("create", ".", [] { return create("a"); });
  show_time_changes("write in folder", ".", [] { return create("a", "x"); });
  show_time_changes("mkdir", ".", [] { return mkdir("d", 0755); });
  show_time_changes("move in", "d", [] { return rename("a", "d/a"); });
  show_time_changes("write", "d/a", [] { return create("d/a", "y"); });
  show_time_changes("truncate", "d/a", [] { return truncate("d/a", 5); });
  show_time_changes("chmod", "d/a", [] { return chmod("d/a", 0600); });
  show_time_changes("link", "d/a", [] { return link("d/a", "b"); });
  show_time_changes("unlink", "d", [] { return unlink("d/a"); });
  MUST(unlink("b") + rmdir("d"));
}

CASE(times_follow_changes) { show_all_time_changes(); }

CASE(times_outside_the_disk) {
  char folder[] = "/tmp/conformance_XXXXXX";
  MUST(chdir(mkdtemp(folder)));
  show_all_time_changes();
  MUST(rmdir(folder));
}

CASE(times_can_be_set) {
  MUST(mkdir("d", 0755) + symlink("d", "link"));
  const timespec times[] = {{-5, 7}, {1000, 9}}, only_access[] = {{3, 0}, {0, UTIME_OMIT}};
  SHOW(utimensat(AT_FDCWD, "link", times, 0));
  SHOW(status_of("d").st_atime);
  SHOW(status_of("d").st_mtim.tv_nsec);
  SHOW(utimensat(AT_FDCWD, "link", only_access, AT_SYMLINK_NOFOLLOW));
  SHOW(status_of("link").st_atime);
  SHOW(status_of("link").st_mtime > 1000);
  const timeval old_form[] = {{1, 2}, {3, 4}};
  SHOW(syscall(SYS_utimes, "d", old_form));
  SHOW(status_of("d").st_mtim.tv_nsec);
  const utimbuf oldest_form{5, 6};
  SHOW(syscall(SYS_utime, "d", &oldest_form));
  SHOW(status_of("d").st_mtime);
}

CASE(statx_agrees_with_stat) {
  create("file", "abc");
  const struct stat basic = status_of("file");
  struct statx extended {};
  SHOW(syscall(SYS_statx, AT_FDCWD, "file", 0, STATX_BASIC_STATS, &extended));
  SHOW(extended.stx_size);
  SHOW(extended.stx_mode);
  SHOW(extended.stx_ino == basic.st_ino && extended.stx_mtime.tv_nsec == basic.st_mtim.tv_nsec);
  SHOW(syscall(SYS_statx, pipe_pair().a, "", AT_EMPTY_PATH, STATX_TYPE, &extended));
  SHOW(S_ISFIFO(extended.stx_mode));
  SHOW(syscall(SYS_statx, AT_FDCWD, "missing", 0, STATX_TYPE, &extended));
}

CASE(file_holes) {
  const int f = create("file", "abcdef");
  SHOW(fallocate(f, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 1, 2));
  SHOW(fallocate(f, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 5, 1L << 32));
  SHOW(pread(f, buffer, 100, 0));
  SHOW(memcmp(buffer, "a\0\0de\0", 6));
  SHOW(fallocate(f, FALLOC_FL_PUNCH_HOLE, 0, 1));
  SHOW(fallocate(f, 0, 1L << 62, 1L << 62));
}

CASE(rename_exchanges) {
  create("a", "one");
  MUST(mkdir("b", 0755));
  SHOW(renameat2(AT_FDCWD, "a", AT_FDCWD, "b", RENAME_EXCHANGE));
  SHOW(S_ISDIR(status_of("a").st_mode));
  show_file("b");
  SHOW(renameat2(AT_FDCWD, "a", AT_FDCWD, "c", RENAME_EXCHANGE));
}

CASE(folder_is_listed_while_it_shrinks) {
  for (int i = 0; i < 1500; ++i) {
    sprintf(buffer, "file_with_a_long_name_%d", i);
    close(create(buffer));
  }
  DIR* folder = opendir(".");
  int listed = 0, removed = 0;
  while (const dirent* entry = readdir(folder))
    listed += entry->d_type == DT_REG && entry->d_ino == status_of(entry->d_name).st_ino;
  rewinddir(folder);
  while (const dirent* entry = readdir(folder)) removed += unlink(entry->d_name) == 0;
  SHOW(listed);
  SHOW(removed);
  SHOW(syscall(SYS_getdents64, open(".", O_RDONLY), buffer, 8));
  SHOW(syscall(SYS_getdents64, create("file"), buffer, 100));
}

// Not all file systems of the host have these three.
PROBE(file_without_name) {
  const int f = open(".", O_TMPFILE | O_RDWR, 0644);
  EXPECT(put(f, "text"), 4);
  sprintf(buffer, "/proc/self/fd/%d", f);
  EXPECT(linkat(AT_FDCWD, buffer, AT_FDCWD, "file", AT_SYMLINK_FOLLOW), 0);
  EXPECT(status_of("file").st_size, 4);
}

PROBE(zeroed_range) {
  const int f = create("file", "abcdef");
  EXPECT(fallocate(f, FALLOC_FL_ZERO_RANGE, 4, 4), 0);
  EXPECT(pread(f, buffer, 100, 0), 8);
  EXPECT(memcmp(buffer, "abcd\0\0\0\0", 8) == 0, 1);
}

PROBE(extended_attributes) {
  const int f = create("file");
  MUST(symlink("file", "link"));
  EXPECT(setxattr("link", "user.a", "one", 3, XATTR_REPLACE), -ENODATA);
  EXPECT(setxattr("link", "user.a", "one", 3, 0), 0);
  EXPECT(lsetxattr("link", "user.a", "one", 3, 0), -EPERM);
  EXPECT(fsetxattr(f, "user.a", "", 0, XATTR_CREATE), -EEXIST);
  EXPECT(fsetxattr(f, "other.a", "", 0, 0), -EOPNOTSUPP);
  EXPECT(fgetxattr(f, "user.a", nullptr, 0), 3);
  EXPECT(fgetxattr(f, "user.a", buffer, 2), -ERANGE);
  EXPECT(listxattr("file", buffer, 100), 7);
  EXPECT(removexattr("file", "user.a"), 0);
  EXPECT(getxattr("file", "user.a", buffer, 100), -ENODATA);
}

}  // namespace
}  // namespace conformance
