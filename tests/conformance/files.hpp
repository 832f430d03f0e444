#pragma once
// Provides the functions that the conformance cases for files share.

#include "tests/conformance/case.hpp"

namespace conformance {

/// Opens a file for reading and writing, creating it if necessary, and writes `contents`.
inline int create(const char* path, const char* contents = "", int flags = 0) {
  const int file = MUST(open(path, O_RDWR | O_CREAT | flags, 0644));
  MUST(put(file, contents));
  return file;
}

inline void show_file(const char* path) { show_read(MUST(open(path, O_RDONLY))); }

inline struct stat status_of(const char* path) {
  struct stat status {};
  MUST(lstat(path, &status));
  return status;
}

/// For a PROBE: prints an expression unless it has the value `wanted`, in which -errno stands for a
/// failed call.
#define EXPECT(expression, wanted) expect_value(#expression, (expression), (wanted))
inline void expect_value(const char* expression, long value, long wanted) {
  if (value == -1) value = -errno;
  if (value != wanted) dprintf(1, "%s: %ld instead of %ld\n", expression, value, wanted);
}

}  // namespace conformance
