#pragma once
// Redirects the C library's heap, random numbers and clocks to a simulated node, for libraries that
// call these functions directly. Link the CMake target ordeal::redirect, which defines the
// functions in the executable, and give the program a LibcRedirect. Shared and static libraries are
// both covered, also under AddressSanitizer. Code that is not running on such a node gets the real
// functions.

#include "sim/node.hpp"

namespace ordeal::sim {

/// Selects the groups of functions to redirect.
struct RedirectOptions {
  /// malloc, calloc, realloc, reallocarray, aligned_alloc, posix_memalign, memalign, strdup and
  /// strndup. Their blocks belong to the node and are freed when its incarnation ends. The first
  /// 64 KiB of uninitialized memory in a block read as 0xbe, so that runs are repeatable.
  ///
  /// `operator new` and allocations inside the C library, as in fopen() or asprintf(), are not
  /// redirected. A global variable must not keep a node's block: initialize the library's global
  /// state in main(), or turn this option off.
  bool heap = true;
  /// rand, random, getrandom and getentropy. Each call is a decision `<node>/random/libc/<k>`, so
  /// srand() has no effect.
  bool random = true;
  /// The functions time, gettimeofday and clock_gettime, and thus the clocks of std::chrono. The
  /// real-time clocks read Clock::wall(), and all others read Clock::monotonic().
  bool clocks = true;
};

/// Redirects calls that the node's code makes during the lifetime of this object. The destructor
/// frees the blocks that are still allocated.
/// REQUIRES: a node has at most one LibcRedirect. It is the first member of the program, so that it
/// outlives all users of the heap.
class LibcRedirect {
 public:
  explicit LibcRedirect(Node& node, RedirectOptions options = {});
  LibcRedirect(const LibcRedirect&) = delete;
  LibcRedirect& operator=(const LibcRedirect&) = delete;
  ~LibcRedirect();

  /// Returns the total size of the node's allocated blocks in bytes, e.g. to check for leaks.
  std::size_t heap_size() const;

 private:
  Node& node_;
};

}  // namespace ordeal::sim
