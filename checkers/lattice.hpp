#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

namespace ordeal::checkers {

// What the histories of a model consist of.
enum class Subject : std::uint8_t {
  kTransactions,   // lists of reads and writes of many keys
  kSingleObjects,  // one operation on one key at a time
};

// A model of consistency. Not the model of an object (register, queue, ...), which says what its
// operations do.
struct LatticeRow {
  std::string_view name;  // that of its checker
  std::string_view about;
  Subject subject = Subject::kSingleObjects;
  // The next weaker models: each allows every history of this one. Between levels of isolation this
  // assumes that process order binds only the levels that say so (list-append).
  std::vector<std::string_view> implies;
};

// All models, strongest first: the only table of implications. Those between levels of isolation
// follow from what each forbids (transactions/levels.cpp); lattice.cpp lists the others. A test
// checks that a history that a model accepts is accepted by all models that it implies. One
// exception: if what failed may have happened (FailMeaning::kInDoubt), linearizability lets it
// happen after later operations of its process, and the models of sessions do not.
std::span<const LatticeRow> lattice();

// The row of that name, or null.
const LatticeRow* find_in_lattice(std::string_view name);

// Whether every history of model `stronger` is one of model `weaker`; or they are equal.
// `sessions`: process order binds every level (rw-register), which implies more. False for unknown
// names.
bool model_implies(std::string_view stronger, std::string_view weaker, bool sessions);

// The weakest of some models (they imply no other) and the strongest (no other implies them).
std::vector<std::string_view> weakest_models(std::span<const std::string_view> some, bool sessions);
std::vector<std::string_view> strongest_models(std::span<const std::string_view> some,
                                               bool sessions);

}  // namespace ordeal::checkers
