#pragma once
// A link between programs of this machine that can be cut: it listens at one port, and passes on
// what comes to another.

#include <sys/types.h>

#include <string>

#include "tools/child/descriptor.hpp"

namespace ordeal::tools {

/// Works in a process of its own, which ends with us.
class LoopbackProxy {
 public:
  /// Both ports are those of 127.0.0.1. `error` says why it cannot listen.
  LoopbackProxy(int from, int to, std::string& error);
  LoopbackProxy(const LoopbackProxy&) = delete;
  LoopbackProxy& operator=(const LoopbackProxy&) = delete;
  ~LoopbackProxy();

  /// Once this returns nothing comes through, and nobody is told: what is sent waits on its way, as
  /// packets do that are sent again and again.
  void cut();
  void mend();
  /// Whether a connection is open or waits to be accepted. REQUIRES: the link is cut.
  bool is_in_use() const;

 private:
  Descriptor listener_;
  pid_t process_ = -1;
};

}  // namespace ordeal::tools
