#pragma once
// Gives a real client a name that no other client on this machine uses at the same time. Servers
// send replies to the latest connection of a name, so two clients with one name would delay each
// other.
//
// Each name has an empty lock file in $XDG_STATE_HOME/ordeal, by default ~/.local/state/ordeal.

#include <cstdint>
#include <string>

#include "sim/real/reactor.hpp"

namespace ordeal::protocols::runtime {

class ClientIdentity {
 public:
  /// Takes `name`, one of c1 to c1000, or a random free name if it is empty. Throws SetupError if
  /// the name is invalid or in use, or if its file cannot be opened.
  explicit ClientIdentity(const std::string& name);

  std::string name() const { return 'c' + std::to_string(index_ + 1); }

 private:
  bool try_lock(std::uint32_t index);

  std::uint32_t index_ = 0;
  sim::real::Descriptor file_;
};

}  // namespace ordeal::protocols::runtime
