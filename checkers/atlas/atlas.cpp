#include "checkers/atlas/atlas.hpp"

#include <algorithm>
#include <array>
#include <sstream>

#include "checkers/registry/history_checker.hpp"
#include "checkers/transactions/lattice.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::array kOfOperations = {
    AtlasHistory{"wx1 ; rx0", "a stale read that misses a completed write"},
    AtlasHistory{"wx1 rx0", "a process misses its own write"},
    AtlasHistory{"rx3 rx0 | wx3", "a process reads an older value than before"},
    AtlasHistory{"wx1 rx3 | wx3 rx1", "each process orders the other's write last"},
    AtlasHistory{"wx1 rx4 rx1 | wx4", "a process sees its write overwritten, then restored"},
    AtlasHistory{"wx1 ry0 | wy3 rx0", "each process misses the other's write (store buffering)"},
    AtlasHistory{"wx1 wy2 | ry2 rx0", "a write is visible, but its process's earlier write is not"},
    AtlasHistory{"wx1 | rx1 wy3 | ry3 rx0", "a write is visible, but its cause is not"},
    AtlasHistory{"wx1 rx1 rx5 rx1 | wx5",
                 "a process reads a new value, and then the old one again"},
    AtlasHistory{"wx1 ry0 ry7 rx1 | wy5 wx6 wy7",
                 "one write order explains each read, but not one process's reads together"},
};

constexpr std::array kOfTransactions = {
    AtlasHistory{"[wx1] ; [rx0]", "a transaction misses a previously completed transaction"},
    AtlasHistory{"[wx1] [rx0]", "a process misses its own earlier transaction"},
    AtlasHistory{"[rx0 rx3] | [wx3]", "a non-repeatable read in which a new value appears"},
    AtlasHistory{"[rx3 rx0] | [wx3]", "a non-repeatable read in which the old value returns"},
    AtlasHistory{"[wx1 wx2] | [rx1]", "an intermediate read, of a value that was never committed"},
    AtlasHistory{"[rx0 wx2] | [rx0 wx4]", "a lost update, as both overwrite the same version"},
    AtlasHistory{"[rx0 wy2] | [ry0 wx4]", "write skew, as each overwrites the other's read"},
    AtlasHistory{"[wx1] | [rx1 wy3] | [ry3 rx0]", "a write is visible, but its cause is not"},
    AtlasHistory{"[rx0 ry5] | [rx6 ry0] | [wy5] | [wx6]",
                 "a long fork, as two readers disagree about which write came first"},
};

}  // namespace

std::span<const AtlasHistory> atlas_of_operations() { return kOfOperations; }
std::span<const AtlasHistory> atlas_of_transactions() { return kOfTransactions; }

std::span<const AtlasNonImplication> atlas_non_implications() {
  static const std::vector<AtlasNonImplication> surprises = {
      {{"parallel-snapshot-isolation", "prefix-consistency"},
       "snapshot-isolation",
       {"[rx0 wx2] | [ry0 wx4] | [rx0 ry7] | [wy7]",
        "the two models need different orders of the writes to x"}},
      {{"causal-convergence", "pram"},
       "causal-memory",
       {"wx1 ry0 ry7 rx1 | ry8 wx6 wy7 | wy8",
        "there is no smaller counterexample, so a search up to 7 operations suggests a false "
        "theorem"}},
      {{"causal", "pram"},
       "causal-memory",
       {"wx1 ry6 rx1 rx7 | rx7 wy6 | wx7",
        "with a single register, the two models do imply the third"}},
      {{"read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"},
       "causal",
       {"rx4 wx2 rx4 | wx4", "the four session guarantees do not imply causal consistency"}},
      {{"snapshot-isolation", "transactional-causal"},
       "strong-session-snapshot-isolation",
       {"[wx1] [ry0] | [wy3] [rx0]",
        "no single snapshot order includes each process's earlier commits"}},
      {{"strong-session-snapshot-isolation", "serializable"},
       "strong-session-serializable",
       {"[wx1 ry0] | [wy3] [rx0]", "the only valid serial order contradicts process order"}},
  };
  return surprises;
}

std::size_t size_of(std::string_view lanes) {
  return static_cast<std::size_t>(
      std::ranges::count_if(lanes, [](char c) { return c == 'r' || c == 'w'; }));
}

std::string lanes_for_model(std::string_view model, std::string_view lanes) {
  const bool is_level = find_in_lattice(model)->subject == Subject::transactions;
  if (!is_level || lanes.find('[') != lanes.npos) return std::string(lanes);
  std::string text;
  std::istringstream tokens{std::string(lanes)};
  for (std::string token; tokens >> token;) {
    const bool is_step = token.front() == 'r' || token.front() == 'w';
    text += (text.empty() ? "" : " ") + (is_step ? '[' + token + ']' : token);
  }
  return text;
}

HistoryFile history_of(std::string_view lanes) {
  std::istringstream input(std::string(lanes) + '\n');
  return read_history(input, "lanes");
}

Report checked_by(std::string_view model, std::string_view lanes) {
  const HistoryFile file = history_of(lanes_for_model(model, lanes));
  CheckOptions options;
  options.semantics = file.semantics;
  return HistoryChecker(*file.history, options).check(*find_checker(model));
}

const AtlasHistory* smallest_between(std::string_view allowing, std::string_view forbidding) {
  const auto is_level = [](std::string_view model) {
    return find_in_lattice(model)->subject == Subject::transactions;
  };
  const bool both = is_level(allowing) && is_level(forbidding);
  for (const AtlasHistory& history : both ? atlas_of_transactions() : atlas_of_operations()) {
    if (checked_by(forbidding, history.lanes).verdict == Verdict::invalid &&
        checked_by(allowing, history.lanes).verdict == Verdict::valid) {
      return &history;
    }
  }
  return nullptr;
}

}  // namespace ordeal::checkers
