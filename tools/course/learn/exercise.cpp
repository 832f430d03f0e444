#include "tools/course/learn/exercise.hpp"

#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

std::string text_of(Document& document, const Fields& fields, const char* key,
                    const std::string& example) {
  const Value* value = fields.require(key, example);
  return value == nullptr ? ""
                          : read_text(document, *value, std::string("\"") + key + '"').value_or("");
}

ExerciseCheck read_exercise_check(Document& document, const Value& value) {
  const Fields fields(
      document, value, "a check of an exercise",
      KeySet::of_other_format({"name", "about", "scenario", "history", "fuzz", "seeds", "faults",
                               "variant", "points", "required", "hints"}));
  ExerciseCheck check;
  if (!fields.is_map()) return check;
  check.name = text_of(document, fields, "name", "name: once");
  check.about = text_of(document, fields, "about", "about: a request counts once");
  const char* file_key = fields.find("history") ? "history"
                         : fields.find("fuzz")  ? "fuzz"
                                                : "scenario";
  check.file = text_of(document, fields, file_key, "scenario: loss.yaml");
  fields.reject_both("scenario", "seeds");
  if (const Value* seeds = fields.find("fuzz") ? fields.require("seeds", "seeds: 50") : nullptr) {
    check.fuzz_seeds =
        read_count(document, *seeds, "the number of seeds", 1, 1'000'000).value_or(1);
  }
  fields.reject_both("scenario", "faults");
  if (const Value* kinds = fields.find("faults")) {
    for (const Value& kind : kinds->items) {
      check.fault_kinds.push_back(read_text(document, kind, "a kind of fault").value_or(""));
    }
  }
  if (const Value* required = fields.find("required")) {
    check.is_required =
        read_choice(document, *required, "\"required\"", {"true", "false"}) == "true";
  }
  if (fields.find("variant") != nullptr) {
    check.variant = text_of(document, fields, "variant", "variant: vote_without_sync");
  }
  if (const Value* points = fields.find("points")) {
    check.points =
        static_cast<int>(read_count(document, *points, "the points", 1, 100).value_or(1));
  }
  const Value* hints = fields.find("hints");
  if (hints == nullptr) return check;
  for (const Value& hint : hints->items) {
    check.hints.push_back(read_text(document, hint, "a hint").value_or(""));
  }
  return check;
}

}  // namespace

int Exercise::points() const {
  int points = 0;
  for (const ExerciseCheck& check : checks) points += check.points;
  return points;
}

std::optional<Exercise> read_exercise(const fs::path& folder,
                                      std::vector<Diagnostic>& diagnostics) {
  const fs::path file = folder / "exercise.yaml";
  Document document(SourceText(file.string(), read_file_or_empty(file)), {});
  Exercise exercise;
  exercise.folder = folder;
  if (document.has_tree()) {
    const Fields fields(
        document, document.root(), "an exercise",
        KeySet::of_other_format({"title", "question", "kind", "week", "continues", "checks"}));
    exercise.title = text_of(document, fields, "title", "title: Echo");
    exercise.question = text_of(document, fields, "question", "question: What is a node?");
    exercise.week = exercise.number();
    if (const Value* week = fields.find("week")) {
      exercise.week = static_cast<int>(read_count(document, *week, "the week", 1, 52).value_or(1));
    }
    if (const Value* earlier = fields.find("continues")) {
      exercise.continues =
          read_count(document, *earlier, "an exercise's number", 1, 999).value_or(0);
    }
    if (const Value* kind = fields.find("kind")) {
      exercise.kind =
          read_choice(document, *kind, "the kind", {"program", "scenario", "rule", "operation"})
              .value_or("");
    }
    if (const Value* checks = fields.require("checks", "checks: [{name: ..., scenario: ...}]")) {
      for (const Value& check : checks->items) {
        exercise.checks.push_back(read_exercise_check(document, check));
      }
    }
  }
  diagnostics = document.diagnostics();
  if (document.error_count() > 0 || exercise.checks.empty()) return std::nullopt;
  return exercise;
}

std::vector<fs::path> exercise_folders(const fs::path& below) {
  std::vector<fs::path> folders;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(below, ignored)) {
    if (fs::exists(entry.path() / "exercise.yaml", ignored)) folders.push_back(entry.path());
  }
  std::ranges::sort(folders);
  return folders;
}

}  // namespace ordeal::tools
