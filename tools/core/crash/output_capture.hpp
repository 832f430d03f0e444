#pragma once
// Captures everything that code under test writes to standard output and standard error. It
// replaces the file descriptors, so it covers printf(), iostreams, write() and a sanitizer's report
// alike.

#include <stdio_ext.h>

#include <array>
#include <cstdio>
#include <string>

#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {

/// An in-memory file that can stand in for standard output and standard error. A forked process
/// shares the file with its parent. At most one instance per process may be started at a time.
class OutputCapture {
 public:
  /// Throws std::system_error if the file cannot be created.
  OutputCapture();
  /// Discards the output instead, which is cheaper. has_output() must not be called.
  struct Discard {};
  explicit OutputCapture(Discard);
  OutputCapture(const OutputCapture&) = delete;
  OutputCapture& operator=(const OutputCapture&) = delete;
  ~OutputCapture();

  /// start() redirects both descriptors, and stop() restores them. Repeated calls do nothing.
  void start() {
    if (started_ != this) redirect();
  }
  void stop();

  /// Returns true if take() would return text. Makes no system call, so it can be called after
  /// every event.
  bool has_output() const { return *first_byte_ != 0 || ::__fpending(stdout) != 0; }
  /// Returns the output since the last call and empties the file.
  std::string take();

  /// Returns the started instance, or null.
  static OutputCapture* started() { return started_; }
  /// Returns a descriptor of the real standard error. Async-signal-safe.
  static int real_stderr();

 private:
  void redirect();

  static inline OutputCapture* volatile started_ = nullptr;
  Descriptor file_;
  volatile char* first_byte_ = nullptr;  // A mapping of the file. Zero while it is empty.
  std::array<Descriptor, 2> saved_;      // The real standard output and standard error.
};

}  // namespace ordeal::tools
