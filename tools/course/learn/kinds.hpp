#pragma once
// Declares the kinds of exercise. An exercise is only data; its kind determines the starter files
// and how a submission is checked.

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/support/environment.hpp"
#include "tools/core/support/folder_draft.hpp"
#include "tools/core/support/result.hpp"
#include "tools/course/learn/check_result.hpp"
#include "tools/course/learn/exercise.hpp"
#include "tools/course/learn/sandbox.hpp"

namespace ordeal::tools {

/// The context needed to create a handout or check a submission.
struct CourseContext {
  const protocols::ProtocolCatalog& specs;
  Environment& env;
  /// The name of one of course_languages(). A check may leave it empty to accept any.
  std::string language = {};
  std::optional<std::string> seeds = {};  ///< e.g. "1..50"; overrides the exercise's
  /// For a handout: the folder of a program that replaces the starter code.
  std::optional<std::filesystem::path> carried_from = {};
  const Sandbox* sandbox = nullptr;  ///< set when grading
  bool is_traced = true;             ///< false: programs run untraced, in lockstep
  /// The numbers that are added to the seeds, by the name of the check; see hidden_seed().
  std::map<std::string, std::uint64_t> seed_offsets = {};
};

/// Evaluates one check against a submission.
using SubmissionChecker = std::function<ExerciseCheckResult(const ExerciseCheck&)>;

/// Returns the result of a check that fails without a run, with this title and explanation.
ExerciseCheckResult failed_check(const ExerciseCheck& check, std::string title,
                                 std::string details = "");

/// Returns a SubmissionChecker that fails every check with this title and explanation.
SubmissionChecker fail_every_check(const std::string& title, const std::string& details = "");

struct ExerciseKind {
  std::string_view name;           ///< as written in exercise.yaml, e.g. "scenario"
  std::vector<std::string> files;  ///< a submission must have one of these
  /// Adds the starter files, other than the instructions, to `draft`. Returns the name of the file
  /// that the student edits.
  std::string (*begin)(FolderDraft& draft, const Exercise& exercise,
                       const CourseContext& course_context);
  /// Loads the submission in `folder` once for all checks. All arguments must outlive the returned
  /// function. If the submission is invalid, each check reports the error.
  SubmissionChecker (*open)(const Exercise& exercise, const std::filesystem::path& folder,
                            const CourseContext& course_context);
};

/// Returns the kind called `name`, or null.
const ExerciseKind* find_exercise_kind(std::string_view name);

/// Adds the instructions and starter files, but no solution, to `draft`. Returns the name of the
/// file that the student edits.
std::string add_handout(FolderDraft& draft, const Exercise& exercise,
                        const CourseContext& course_context);

/// Loads the scenario of `check`, applying `sets` and the context's seeds and offsets. If the
/// scenario is invalid, prints diagnostics and throws `std::logic_error`, because a broken bundled
/// exercise is a bug in sim.
ValidatedScenario read_check(const Exercise& exercise, const ExerciseCheck& check,
                             const std::vector<std::string>& sets,
                             const CourseContext& course_context);

// The registry entries, each defined in its own file.
ExerciseKind program_kind();    // write a node program
ExerciseKind scenario_kind();   // write a scenario that exposes a broken protocol
ExerciseKind rule_kind();       // identify the omitted protocol rule
ExerciseKind operation_kind();  // find a linearization or the impossible operation

}  // namespace ordeal::tools
