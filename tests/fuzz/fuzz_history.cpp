// Fuzzes the history parsers and the checkers with coverage-guided inputs from libFuzzer.
// `--format=NAME` selects the parser. It is a run-time argument rather than a macro, because
// linking a binary per format takes longer than compiling it.

#include <cstdio>
#include <cstdlib>
#include <sstream>
#include <string>
#include <string_view>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/reader_invariants.hpp"

namespace {

using namespace ordeal::checkers;

// Histories with more operations are too slow to check a million times.
constexpr std::size_t kCheckedMax = 64;
// Check one input in four, because checking costs ten times as much as parsing.
constexpr std::size_t kCheckedOf = 4;
constexpr std::uint64_t kSteps = 5'000;
constexpr std::uint64_t kMemory = std::uint64_t{8} << 20;

std::string_view format;

// Aborts if `problem` is not empty. libFuzzer then saves the input to a file.
void demand(const std::string& problem) {
  if (problem.empty()) return;
  std::fprintf(stderr, "BROKEN PROMISE: %s\n", problem.c_str());
  std::abort();
}

std::string problem_with_report(const Report& report) {
  if (!report.refusal.empty() && report.verdict != Verdict::unknown)
    return "a refused check has a verdict";
  if (report.verdict != Verdict::invalid) return {};
  return report.code.empty() || report.reasons.empty() ? "invalid without a reason" : "";
}

// Runs the checker that fits the history and one arbitrary checker. The input size determines
// whether to check and which checker to use, so that an input always behaves the same way.
void evaluate(const HistoryFile& file, std::size_t size) {
  if (size % kCheckedOf != 0 || file.history->operations().size() > kCheckedMax) return;
  CheckOptions options;
  options.semantics = file.semantics;
  options.steps_max = kSteps;
  options.memory_max = kMemory;
  const CheckerSpec* usual = first_matching_checker(*file.history);
  for (const CheckerSpec* row : {usual, &checkers()[size / kCheckedOf % checkers().size()]}) {
    if (row != nullptr) demand(problem_with_report(row->check(*file.history, options)));
  }
}

}  // namespace

extern "C" int LLVMFuzzerInitialize(int* count, char*** arguments) {
  constexpr std::string_view kFlag = "--format=";
  for (int i = 1; i < *count; ++i) {
    const std::string_view argument = (*arguments)[i];
    if (argument.starts_with(kFlag)) format = argument.substr(kFlag.size());
  }
  for (const HistoryFormat& row : history_formats()) {
    if (row.name == format) return 0;
  }
  std::fprintf(stderr, "--format=NAME is missing, or names no reader\n");
  std::exit(1);
}

extern "C" int LLVMFuzzerTestOneInput(const unsigned char* bytes, std::size_t size) {
  const std::string text(reinterpret_cast<const char*>(bytes), size);
  std::istringstream input(text);
  const HistoryFile file = read_history(input, format);
  demand(testing::problem_with_reading(text, file));
  if (file.history) evaluate(file, size);
  return 0;
}
