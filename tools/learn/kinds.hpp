#pragma once
// The kinds of exercises. An exercise is data; its kind decides what a student begins with, and how
// an answer is judged.

#include <filesystem>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/common/room.hpp"
#include "tools/cli/surroundings.hpp"
#include "tools/learn/checked.hpp"
#include "tools/learn/exercise.hpp"
#include "tools/learn/sandbox.hpp"
#include "tools/store/folder_draft.hpp"

namespace ordeal::tools {

/// What beginning and judging take besides the exercise.
struct Classroom {
  const std::vector<protocols::Room>& rooms;
  Surroundings& around;
  std::string language = "python";                 ///< to begin in: one of course_languages()
  const Sandbox* sandbox = nullptr;                ///< where a grade is given
  std::optional<std::string> seeds = {};           ///< "1..50", instead of the exercise's own
  std::optional<std::filesystem::path> salt = {};  ///< see hidden_seed()
};

/// Judges one check of an answer that was handed in.
using AnswerCheck = std::function<CheckedPart(const ExerciseCheck&)>;

/// Returns an AnswerCheck that fails every check with this title and explanation.
AnswerCheck fail_every_check(const std::string& title, const std::string& story);

struct ExerciseKind {
  std::string_view name;  ///< "ordeal", as exercise.yaml says it
  /// Adds to the draft what a student needs beside the text. Returns the file to work in.
  std::string (*begin)(FolderDraft& draft, const Exercise& exercise, const Classroom& classroom);
  /// Reads what is in the folder, once for all checks. All arguments must outlive the answer. What
  /// is wrong with what was handed in is told by each check.
  AnswerCheck (*open)(const Exercise& exercise, const std::filesystem::path& folder,
                      const Classroom& classroom);
};

/// The kind of that name, or null.
const ExerciseKind* find_exercise_kind(std::string_view name);

/// Puts all that a student begins with into the draft, and no solution. Returns the file to work
/// in.
std::string add_handout(FolderDraft& draft, const Exercise& exercise, const Classroom& classroom);

/// The scenario of a check, with its seeds for this class. Throws std::logic_error, and has told
/// why, where it is not good: exercises are ours.
ReadyScenario read_check(const Exercise& exercise, const ExerciseCheck& check,
                         const std::vector<std::string>& sets, const Classroom& classroom);

// The rows, each in a file of its own.
ExerciseKind program_kind();    // a program on the nodes
ExerciseKind ordeal_kind();     // a scenario that tells a right protocol from a broken one
ExerciseKind rule_kind();       // which rule was missing?
ExerciseKind operation_kind();  // which operation is impossible?

}  // namespace ordeal::tools
