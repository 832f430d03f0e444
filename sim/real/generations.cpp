#include "sim/real/generations.hpp"

#include <algorithm>
#include <limits>
#include <sstream>

#include "sim/log/log.hpp"
#include "sim/real/directory.hpp"
#include "sim/real/setup_error.hpp"

namespace ordeal::sim::real {
namespace {

using process::checked;

constexpr const char* kFile = ".generations";
constexpr const char* kRemedy =
    "Use the directory that has all writes of this server, or keep the server down. "
    "--rejoin accepts this directory, but any writes that it lacks may be lost";
// This counter of the manifest is 0 from a reset until the next generation begins.
constexpr const char* kHasPosition = ".has_position";
// A peer that has missed more starts than this takes the directory for another one.
constexpr std::size_t kHistoryMax = 1'000;

// The end of a generation that is still running, or of which the operator has reset the manifest.
constexpr std::uint64_t kUnknownEnd = std::numeric_limits<std::uint64_t>::max();

bool continues(const std::vector<Generation>& history, Generation known) {
  const auto found = std::ranges::find(history, known.id, &Generation::id);
  return known.id == 0 || (found != history.end() && found->position >= known.position);
}

// Returns the name of the manifest's counter for the position that a peer's generation has reached.
std::string counter_of(std::uint32_t generation) { return ".peer." + std::to_string(generation); }

}  // namespace

Generations::Generations(Directory& directory, NodeId self, std::size_t servers, bool is_rejoining)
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
  if (!load()) save();
  if (!history_.empty() && directory.manifest().size(kHasPosition) != 0)
    history_.back().position = directory.position();
}

// Returns false if the directory is new, or if the operator accepts the loss of the file.
bool Generations::load() {
  std::optional<std::string> text;
  try {
    text = directory_.read_metadata(kFile, kRemedy);
  } catch (const SetupError&) {
    if (!is_rejoining_) throw;
  }
  std::istringstream in(text.value_or(""));
  std::string label;
  in >> label;
  for (std::uint32_t& generation : latest_) in >> generation;
  in >> label;
  for (Generation each; in >> each.id >> each.position;) history_.push_back(each);
  return text.has_value();
}

void Generations::save() const {
  std::string text = "peers";
  for (const std::uint32_t generation : latest_) text += ' ' + std::to_string(generation);
  text += "\nhistory\n";
  for (const auto& [id, end] : history_)
    text += std::to_string(id) + ' ' + std::to_string(end) + '\n';
  directory_.write_metadata(kFile, text);
}

void Generations::begin() {
  if (history_.size() == kHistoryMax) history_.erase(history_.begin());
  history_.push_back({std::max(static_cast<std::uint32_t>(random_bits()), 1u), kUnknownEnd});
  save();
  set_counter(kHasPosition, 1);
}

void Generations::describe(Hello& hello) const {
  hello.history = history_;
  for (const std::uint32_t id : latest_) hello.peer_generations.push_back(known(id));
  hello.is_rejoining = is_rejoining_;
}

void Generations::check(const Hello& hello, const std::string& name) {
  if (hello.history.empty() || hello.peer_generations.size() != latest_.size())
    throw MalformedInput("the peer claims to be " + name + ", but has no data directory");
  std::uint32_t& latest = latest_[hello.first];
  const bool is_peer_known = continues(hello.history, known(latest));
  const bool is_intact = is_rejoining_ || continues(history_, hello.peer_generations[self_.value]);
  // A stranger, such as a spare server, may come from another cluster and must not stop this one.
  const bool is_stranger = latest == 0 && knows_a_peer();
  if (is_peer_known && !is_intact && !is_stranger) {
    refuse(name +
           " has known this server with other data, so the directory was emptied, has lost a file, "
           "or was replaced by an older copy or by that of another cluster");
  }
  // If each server doubts the other, they belong to different clusters. The minority stops.
  is_foreign_[hello.first] = !is_intact && !is_stranger;
  if (2 * std::ranges::count(is_foreign_, true) >= std::ssize(is_foreign_))
    refuse("it belongs to another cluster than the directories of most other servers");
  if (!is_peer_known && !hello.is_rejoining) {
    throw MalformedInput("the data directory of " + name +
                         " is not the one that this server has known; see the log of " + name +
                         (is_rejoining_ ? ", and check that ours is not foreign or outdated" : ""));
  }
  if (!is_intact) {
    throw MalformedInput(name + " has known this server with other data; check both directories");
  }
  if (latest == hello.history.back().id) return;
  const std::uint32_t previous = std::exchange(latest, hello.history.back().id);
  save();
  set_counter(counter_of(previous), 0);
}

bool Generations::knows_a_peer() const { return std::ranges::max(latest_) != 0; }

Generation Generations::current() const { return {history_.back().id, directory_.position()}; }

Generation Generations::known(std::uint32_t id) const {
  return {id, directory_.manifest().size(counter_of(id))};
}

void Generations::observe(NodeId server, Generation announced) {
  if (announced.id == latest_[server.value] && announced.position > known(announced.id).position)
    set_counter(counter_of(announced.id), announced.position);
}

void Generations::set_counter(const std::string& name, std::uint64_t value) {
  checked(directory_.manifest().set(name, value) ? 0 : -1,
          "write the manifest of the data directory");
}

void Generations::refuse(const std::string& problem) const {
  throw SetupError(kBadDataDirectory, "data directory " + directory_.path().string() + ": " +
                                          problem + ". " + kRemedy);
}

}  // namespace ordeal::sim::real
