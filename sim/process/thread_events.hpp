#pragma once
// Declares the trace events of the tracer. Most report that it has held a thread back; see
// docs/design/thread_pauses.md.

#include <boost/describe.hpp>
#include <cstdint>
#include <string>

#include "sim/core/time.hpp"

namespace ordeal::sim::process {

/// A pause of one thread, just before it executes an instruction. This is both the trace event and
/// an entry of a scenario's `thread_pauses`, which repeats the pause.
struct ThreadPause {
  std::string node;
  /// The first thread that reaches `site` at or after this time, on the node's clock, is paused.
  Duration at{};
  /// A file and an address in it, as in "libc.so.6+0x8a3b1", or "generated+0x7f..." for the code
  /// of a just-in-time compiler.
  std::string site;
  /// The thread is paused when it reaches `site` this many times without a system call in between.
  std::uint64_t hit = 1;
  Duration length{};
  // These only describe a pause that has occurred.
  std::string thread;    ///< Its id and its name, e.g. "5 (worker)".
  std::string function;  ///< Empty if the file has no symbol for `site`.
};
BOOST_DESCRIBE_STRUCT(ThreadPause, (), (node, at, site, hit, length, thread, function))

/// Trace event: a thread does not leave a loop that makes no system call, so the run is about to
/// fail with FailureKind::spin. With the override `decision`=`value`, the run is the same up to
/// this event, and time then passes in that loop.
struct BusyLoopFound {
  std::string decision;
  std::string value;
};
BOOST_DESCRIBE_STRUCT(BusyLoopFound, (), (decision, value))

/// Trace event: a program has asked that all faults be healed, and that none begin for `length`.
struct FaultsStopped {
  Duration length{};
};
BOOST_DESCRIBE_STRUCT(FaultsStopped, (), (length))

}  // namespace ordeal::sim::process
