#include "sim/real/generations.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <iterator>
#include <sstream>

#include "sim/core/hash.hpp"
#include "sim/real/log.hpp"
#include "sim/real/manifest.hpp"
#include "sim/real/reactor.hpp"
#include "sim/real/setup_error.hpp"

namespace ordeal::sim::real {
namespace {

using process::checked;
using process::Descriptor;

constexpr const char* kFile = ".generations";
constexpr const char* kNewFile = ".generations.new";
// A peer that has missed more starts than this takes the directory for another one.
constexpr std::size_t kHistoryMax = 1'000;

bool continues(const std::vector<std::uint32_t>& history, std::uint32_t generation) {
  return generation == 0 || std::ranges::count(history, generation) != 0;
}

}  // namespace

Generations::Generations(const std::filesystem::path& directory, NodeId self, std::size_t servers,
                         bool is_rejoining)
    : directory_(directory),
      self_(self),
      is_rejoining_(is_rejoining),
      latest_(servers),
      is_foreign_(servers) {
  if (is_rejoining) {
    write_log(Severity::warning,
              "--rejoin: the other servers accept this directory even if it has lost acknowledged "
              "writes; remove the flag after all of them have connected");
  }
  const bool exists = std::filesystem::exists(directory / kFile);
  const bool is_loaded = exists && load();
  if (!is_loaded && !is_rejoining && (exists || Manifest::lists_files(directory)))
    refuse(kFile + std::string(exists ? " is damaged" : " is missing"));
  // The generations of another cluster's servers would make the peers stop.
  if (is_rejoining) latest_.assign(servers, 0);
  if (is_loaded) return;
  history_.clear();
  save();
}

// Returns false if the file is damaged.
bool Generations::load() {
  std::ifstream file(directory_ / kFile);
  const std::string bytes(std::istreambuf_iterator<char>(file), {});
  std::istringstream in(bytes);
  std::string label;
  in >> label;
  for (std::uint32_t& generation : latest_) in >> generation;
  in >> label;
  history_.assign(std::istream_iterator<std::uint32_t>(in), {});
  return bytes == text();
}

std::string Generations::text() const {
  std::string text = "peers";
  for (const std::uint32_t generation : latest_) text += ' ' + std::to_string(generation);
  text += "\nhistory";
  for (const std::uint32_t generation : history_) text += ' ' + std::to_string(generation);
  return text + "\nchecksum " + std::to_string(fold(hash_bytes(text), self_.value)) + '\n';
}

void Generations::save() const {
  const char* action = "write the generations of the data directory";
  const Descriptor directory(checked(::open(directory_.c_str(), O_RDONLY | O_CLOEXEC), action));
  const Descriptor file(checked(
      ::openat(directory.number(), kNewFile, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666),
      action));
  const std::string bytes = text();
  errno = ENOSPC;  // in case of a short write
  checked(::write(file.number(), bytes.data(), bytes.size()) == std::ssize(bytes) ? 0 : -1, action);
  checked(::fsync(file.number()), action);
  checked(::renameat(directory.number(), kNewFile, directory.number(), kFile), action);
  checked(::fsync(directory.number()), action);
}

void Generations::begin() {
  if (history_.size() == kHistoryMax) history_.erase(history_.begin());
  history_.push_back(std::max(static_cast<std::uint32_t>(random_bits()), 1u));
  save();
}

void Generations::describe(Hello& hello) const {
  hello.history = history_;
  hello.peer_generations = latest_;
  hello.is_rejoining = is_rejoining_;
}

void Generations::check(const Hello& hello, const std::string& name) {
  if (hello.history.empty() || hello.peer_generations.size() != latest_.size())
    throw MalformedInput("the peer claims to be " + name + ", but has no data directory");
  std::uint32_t& latest = latest_[hello.first];
  const bool is_peer_intact = hello.is_rejoining || continues(hello.history, latest);
  const bool is_intact = is_rejoining_ || continues(history_, hello.peer_generations[self_.value]);
  // A stranger, such as a spare server, may come from another cluster and must not stop this one.
  const bool is_stranger = latest == 0 && std::ranges::max(latest_) != 0;
  if (is_peer_intact && !is_intact && !is_stranger) {
    refuse(name +
           " has known this server with other data, so the directory was emptied, or replaced by "
           "an older copy or by that of another cluster");
  }
  // If each server doubts the other, they belong to different clusters. The minority stops.
  is_foreign_[hello.first] = !is_intact && !is_stranger;
  if (2 * std::ranges::count(is_foreign_, true) >= std::ssize(is_foreign_))
    refuse("it belongs to another cluster than the directories of most other servers");
  if (!is_peer_intact) {
    throw MalformedInput("the data directory of " + name +
                         " is not the one that this server has known; see the log of " + name);
  }
  if (!is_intact) {
    throw MalformedInput(name + " has known this server with other data; check both directories");
  }
  if (std::exchange(latest, hello.history.back()) != hello.history.back()) save();
}

void Generations::refuse(const std::string& problem) const {
  throw SetupError(
      kBadDataDirectory,
      "data directory " + directory_.string() + ": " + problem +
          ". Use the directory that has all writes of this server, or keep the server down. "
          "--rejoin accepts this directory, but any writes that it lacks may be lost");
}

}  // namespace ordeal::sim::real
