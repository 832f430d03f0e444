// Fuzzes the scenario parser with libFuzzer. Every input must yield either an error with a source
// location, or a scenario that is unchanged after being printed with all defaults and parsed again.

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <random>
#include <string>

#include "tests/tools/scenario_protocols.hpp"
#include "tests/tools/yaml_aliases.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"

namespace {

using namespace ordeal::tools;

// Aborts unless `holds` is true. libFuzzer then saves the input to a file.
void demand(bool holds, const std::string& invariant, const std::string& shown = {}) {
  if (holds) return;
  std::fprintf(stderr, "INVARIANT VIOLATED: %s\n%s\n", invariant.c_str(), shown.c_str());
  std::abort();
}

void check(const Diagnostic& diagnostic) {
  const std::string page = render(diagnostic, false);
  demand(!diagnostic.code.empty() && !diagnostic.message.empty(), "a code and a message", page);
  const bool has_place = diagnostic.location.line == 0 || diagnostic.location.column > 0;
  demand(has_place && diagnostic.caret_length > 0, "a line has a column", page);
}

bool is_error(const Diagnostic& diagnostic) { return diagnostic.severity == Severity::error; }

}  // namespace

extern "C" std::size_t LLVMFuzzerMutate(unsigned char* bytes, std::size_t size,
                                        std::size_t size_max);

// One mutation in 16 adds an anchor, usually with an alias; the others are libFuzzer's own.
extern "C" std::size_t LLVMFuzzerCustomMutator(unsigned char* bytes, std::size_t size,
                                               std::size_t size_max, unsigned seed) {
  std::minstd_rand random(seed);
  if (random() % 16 != 0) return LLVMFuzzerMutate(bytes, size, size_max);
  const std::string text(reinterpret_cast<const char*>(bytes), size);
  const std::vector<std::size_t> offsets = scenario_test::node_offsets(text);
  if (offsets.empty()) return LLVMFuzzerMutate(bytes, size, size_max);
  const std::size_t one = offsets[random() % offsets.size()];
  const std::size_t other = offsets[random() % offsets.size()];
  const auto use = static_cast<scenario_test::AliasUse>(random() % 3);
  const std::string mutated =
      scenario_test::with_alias(text, std::min(one, other), std::max(one, other), use);
  return mutated.copy(reinterpret_cast<char*>(bytes), size_max);
}

extern "C" int LLVMFuzzerTestOneInput(const unsigned char* bytes, std::size_t size) {
  static const auto specs = scenario_test::specs();
  const std::string text(reinterpret_cast<const char*>(bytes), size);
  const LoadedScenario loaded = load_scenario_text("scenario.yaml", text, specs);
  bool has_error = loaded.is_unreadable;
  for (const Diagnostic& diagnostic : loaded.diagnostics) {
    check(diagnostic);
    has_error = has_error || is_error(diagnostic);
  }
  demand(loaded.scenario.has_value() != has_error, "either a scenario or an error");
  if (!loaded.scenario) return 0;
  const std::string whole = resolved_text(*loaded.scenario);
  const LoadedScenario again = load_scenario_text("resolved.yaml", whole, specs);
  if (!again.scenario) {
    demand(false, "what is resolved can be read", whole + render(again.diagnostics.front(), false));
  }
  const std::string twice = resolved_text(*again.scenario);
  demand(twice == whole, "what is resolved and read is the same", whole + twice);
  return 0;
}
