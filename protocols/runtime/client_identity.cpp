#include "protocols/runtime/client_identity.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include <cstdlib>
#include <filesystem>

#include "protocols/runtime/cluster_config.hpp"

namespace ordeal::protocols::runtime {
namespace {

std::filesystem::path client_state_directory() {
  const char* state = std::getenv("XDG_STATE_HOME");
  const char* home = std::getenv("HOME");
  if (state != nullptr && *state != '\0') return std::filesystem::path(state) / "ordeal";
  return std::filesystem::path(home != nullptr ? home : ".") / ".local/state/ordeal";
}

}  // namespace

ClientIdentity::ClientIdentity(const std::string& name) {
  // A random start makes it unlikely that unnamed clients on two machines choose the same name.
  const std::uint64_t start = sim::real::random_bits() % kClientsMax;
  bool is_valid = name.empty();
  for (std::uint32_t i = 0; i < kClientsMax; ++i) {
    index_ = static_cast<std::uint32_t>((start + i) % kClientsMax);
    if (!name.empty() && name != this->name()) continue;
    is_valid = true;
    if (try_lock(index_)) return;
  }
  throw SetupError(sim::real::kBadFlag,
                   !is_valid ? "there is no client " + name + "; the clients are c1 to c1000"
                   : name.empty()
                       ? "1,000 clients are already running on this machine"
                       : "another client is running as " + name + "; choose another name");
}

bool ClientIdentity::try_lock(std::uint32_t index) {
  const std::filesystem::path path = client_state_directory() / ('c' + std::to_string(index + 1));
  std::error_code ignored;
  std::filesystem::create_directories(path.parent_path(), ignored);
  file_ = sim::real::Descriptor(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (file_) return ::flock(file_.number(), LOCK_EX | LOCK_NB) == 0;
  throw SetupError(sim::real::kBadDataDirectory, "cannot open " + path.string() + ": " +
                                                     std::generic_category().message(errno) +
                                                     "; set XDG_STATE_HOME");
}

}  // namespace ordeal::protocols::runtime
