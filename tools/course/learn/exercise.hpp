#pragma once
// Defines and loads course exercises. An exercise is a directory with instructions, starter files,
// and the scenarios or histories that check a submission step by step. Its exercise.yaml lists the
// checks.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/scenario/diagnostic.hpp"

namespace ordeal::tools {

/// One requirement that a submission must meet.
struct ExerciseCheck {
  std::string name;     ///< e.g. "once"
  std::string about;    ///< e.g. "a request that is sent again counts once"
  std::string file;     ///< the `scenario`, `fuzz` or `history` file, relative to exercise.yaml
  std::string variant;  ///< the broken variant that the student's scenario must expose, or empty
  /// If not 0, `file` is fuzzed with this many seeds, as by `sim fuzz`.
  std::uint64_t fuzz_seeds = 0;
  std::vector<std::string> fault_kinds;  ///< for fuzzing, as in `--faults`; empty for the default
  bool is_required = false;              ///< if the check fails, all later checks fail too
  int points = 1;
  std::vector<std::string> hints;  ///< from least to most revealing
};

struct Exercise {
  std::filesystem::path folder;  ///< e.g. ".../03_exactly_once"; starts with the number
  std::string title;
  std::string question;
  std::string kind = "program";  ///< see kinds.hpp
  int week = 0;                  ///< week of the term; defaults to the exercise's number
  /// The number of the exercise whose solution is the starter code of this one, or 0.
  std::uint64_t continues = 0;
  std::vector<ExerciseCheck> checks;

  std::string name() const { return folder.filename().string(); }
  int number() const { return std::stoi(name()); }
  bool is_program() const { return kind == "program"; }
  int points() const;  ///< total over all checks
};

/// Loads the exercise in `folder` and stores any errors in `diagnostics`. Returns nullopt if the
/// exercise is invalid or has no checks.
std::optional<Exercise> read_exercise(const std::filesystem::path& folder,
                                      std::vector<Diagnostic>& diagnostics);

/// Returns the exercise directories directly under `below`, sorted by name and hence by number.
std::vector<std::filesystem::path> exercise_folders(const std::filesystem::path& below);

}  // namespace ordeal::tools
