#include "checkers/transactions/lattice.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "checkers/transactions/levels.hpp"

namespace ordeal::checkers {
namespace {

LatticeSpec alone(std::string_view name, std::string_view about,
                  std::vector<std::string_view> implies) {
  return {name, about, Subject::single_objects, std::move(implies)};
}

// Returns the single-operation models, each with its immediately weaker models.
std::vector<LatticeSpec> single_object_specs() {
  return {
      alone("linearizable", "operations take effect atomically, in real-time order",
            {"sequential-consistency"}),
      alone("sequential-consistency", "one total order, consistent with each process's order",
            {"causal-convergence", "causal-memory"}),
      alone("causal-convergence", "causal, with one order for concurrent writes",
            {"causal", "monotonic-reads"}),
      alone("causal-memory", "for each process, one causal order explains its reads",
            {"causal", "pram"}),
      alone("causal", "a write is visible only with its dependencies",
            {"writes-follow-reads", "monotonic-writes", "read-your-writes"}),
      alone("pram", "each process's writes are seen in the order issued",
            {"read-your-writes", "monotonic-reads", "monotonic-writes"}),
      alone("writes-follow-reads", "a write is ordered after the writes its process read", {}),
      alone("monotonic-writes", "a write is ordered after its process's earlier writes", {}),
      alone("monotonic-reads", "a process never reads an older value than before", {}),
      alone("read-your-writes", "a process sees its own writes", {}),
  };
}

bool has_between(Level level, Level weaker) {
  return std::ranges::any_of(levels(), [&](const LevelSpec& middle) {
    return middle.level != level && middle.level != weaker && implies(level, middle.level, false) &&
           implies(middle.level, weaker, false);
  });
}

LatticeSpec lattice_spec_of(const LevelSpec& level) {
  LatticeSpec spec{level.name, level.about, Subject::transactions, {}};
  for (const LevelSpec& weaker : levels()) {
    if (weaker.level == level.level || !implies(level.level, weaker.level, false)) continue;
    if (!has_between(level.level, weaker.level)) spec.implies.push_back(weaker.name);
  }
  std::reverse(spec.implies.begin(), spec.implies.end());
  // A single-operation transaction is equivalent to that operation.
  if (level.level == Level::strict_serializable) spec.implies.emplace_back("linearizable");
  if (level.level == Level::strong_session_serializable) {
    spec.implies.emplace_back("sequential-consistency");
  }
  if (level.level == Level::causal) spec.implies.emplace_back("causal-convergence");
  return spec;
}

std::vector<LatticeSpec> all_specs() {
  std::vector<LatticeSpec> specs;
  for (const LevelSpec& level : levels()) specs.insert(specs.begin(), lattice_spec_of(level));
  std::ranges::move(single_object_specs(), std::back_inserter(specs));
  return specs;
}

// A set of models, in which bit i represents entry i of the lattice.
using Models = std::uint64_t;

std::size_t index_of(std::string_view name) {
  const auto found = std::ranges::find(lattice(), name, &LatticeSpec::name);
  return static_cast<std::size_t>(found - lattice().begin());
}

// Returns, for each model, the set of models that it implies, including itself. Implied models
// always come later in the lattice. An extra empty entry represents unknown names.
std::vector<Models> transitive_closure(bool sessions) {
  std::vector<Models> implied(lattice().size() + 1);
  for (std::size_t index = lattice().size(); index-- > 0;) {
    implied[index] = Models{1} << index;
    for (const std::string_view next : lattice()[index].implies)
      implied[index] |= implied[index_of(next)];
    if (index >= kLevelCount) continue;
    const Level level = levels()[kLevelCount - 1 - index].level;
    for (const LevelSpec& other : levels()) {
      if (implies(level, other.level, sessions)) implied[index] |= implied[index_of(other.name)];
    }
  }
  return implied;
}

bool index_implies(std::size_t stronger, std::size_t weaker, bool sessions) {
  static const std::array implied = {transitive_closure(false), transitive_closure(true)};
  return (implied[sessions ? 1 : 0][stronger] >> weaker & 1) != 0;
}

// Returns the models in `some` that no other model in it makes redundant.
template <class IsRedundantBeside>
std::vector<std::string_view> without_redundant(std::span<const std::string_view> some,
                                                const IsRedundantBeside& is_redundant_beside) {
  std::vector<std::size_t> indices(some.size());
  std::ranges::transform(some, indices.begin(), index_of);
  std::vector<std::string_view> left;
  for (std::size_t i = 0; i < indices.size(); ++i) {
    const bool is_redundant = std::ranges::any_of(indices, [&](std::size_t other) {
      return other != indices[i] && is_redundant_beside(indices[i], other);
    });
    if (!is_redundant) left.push_back(some[i]);
  }
  return left;
}

}  // namespace

std::span<const LatticeSpec> lattice() {
  static const std::vector<LatticeSpec> specs = all_specs();
  return specs;
}

const LatticeSpec* find_in_lattice(std::string_view name) {
  const std::size_t index = index_of(name);
  return index == lattice().size() ? nullptr : &lattice()[index];
}

bool model_implies(std::string_view stronger, std::string_view weaker, bool sessions) {
  return index_implies(index_of(stronger), index_of(weaker), sessions);
}

std::vector<std::string_view> weakest_models(std::span<const std::string_view> some,
                                             bool sessions) {
  return without_redundant(some, [&](std::size_t model, std::size_t other) {
    return index_implies(model, other, sessions);
  });
}

std::vector<std::string_view> strongest_models(std::span<const std::string_view> some,
                                               bool sessions) {
  return without_redundant(some, [&](std::size_t model, std::size_t other) {
    return index_implies(other, model, sessions);
  });
}

}  // namespace ordeal::checkers
