#include "tools/course/learn/exercise.hpp"

#include <algorithm>

#include "tools/core/scenario/codecs.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Parses each item of a list with `read`, into a new element of `items`.
template <class T>
Codec list_into(std::vector<T>& items, void (*read)(const Input&, T&)) {
  return Codec(Form::list, [&items, read](const Input& in) {
    for (const Value& item : in.value.items) read(in.of_part(item), items.emplace_back());
  });
}

void read_listed_text(const Input& in, std::string& text) { as::text(text).read(in); }

void read_exercise_check(const Input& in, ExerciseCheck& check) {
  const bool is_fuzzed = in.value.is_map() && in.value.find("fuzz") != nullptr;
  const bool is_history = in.value.is_map() && in.value.find("history") != nullptr;
  const Fields fields(
      in.document, in.value, "a check of an exercise",
      {key("name", as::text(check.name)).required("name: once"),
       key("about", as::text(check.about)).required("about: a request counts once"),
       key("scenario", as::text(check.file))
           .required("scenario: loss.yaml", !is_fuzzed && !is_history),
       key("history", as::text(check.file)), key("fuzz", as::text(check.file)),
       key("seeds", as::count(check.fuzz_seeds, 1, 1'000'000)).required("seeds: 50", is_fuzzed),
       key("faults", list_into(check.fault_kinds, &read_listed_text)).called("a kind of fault"),
       key("variant", as::text(check.variant)), key("points", as::count(check.points, 1, 100)),
       key("required", as::boolean(check.is_required)),
       key("hints", list_into(check.hints, &read_listed_text)).called("a hint")});
  if (!fields.is_map()) return;
  fields.reject_both("scenario", "seeds");
  fields.reject_both("scenario", "faults");
  fields.read(in.context);
}

KeySet exercise_keys(Exercise& exercise) {
  return {key("title", as::text(exercise.title)).required("title: Echo"),
          key("question", as::text(exercise.question)).required("question: What is a node?"),
          key("kind", as::choice(exercise.kind, {"program", "scenario", "rule", "operation"})),
          key("week", as::count(exercise.week, 1, 52)),
          key("continues", as::count(exercise.continues, 1, 999)),
          key("checks", list_into(exercise.checks, &read_exercise_check))
              .required("checks: [{name: ..., scenario: ...}]")};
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
    exercise.week = exercise.number();
    const protocols::ProtocolCatalog no_protocols;
    Scenario unused;
    ParseContext context{document, no_protocols, unused, nullptr};
    Fields(document, document.root(), "an exercise", exercise_keys(exercise)).read(context);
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
