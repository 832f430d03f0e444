#include "tools/learn/kinds.hpp"

#include <algorithm>
#include <array>
#include <stdexcept>

#include "tools/learn/hidden_seeds.hpp"
#include "tools/store/copied_folder.hpp"

namespace ordeal::tools {

const ExerciseKind* find_exercise_kind(std::string_view name) {
  static const std::array kinds = {program_kind(), ordeal_kind(), rule_kind(), operation_kind()};
  const auto found = std::ranges::find(kinds, name, &ExerciseKind::name);
  return found == kinds.end() ? nullptr : &*found;
}

AnswerCheck fail_every_check(const std::string& title, const std::string& story) {
  return [title, story](const ExerciseCheck& check) {
    CheckedPart part;
    part.check = &check;
    part.title = title;
    part.story = story;
    return part;
  };
}

std::string add_handout(FolderDraft& draft, const Exercise& exercise, const Classroom& classroom) {
  copy_into(draft, exercise.folder / "README.md", "README.md", {});
  return find_exercise_kind(exercise.kind)->begin(draft, exercise, classroom);
}

ReadyScenario read_check(const Exercise& exercise, const ExerciseCheck& check,
                         const std::vector<std::string>& sets, const Classroom& classroom) {
  std::vector<std::string> all = sets;
  if (classroom.seeds) all.push_back("seeds=" + *classroom.seeds);
  ReadyScenarios ready = read_scenarios({(exercise.folder / check.file).string()}, all,
                                        classroom.rooms, classroom.around, "auto", "it is ours");
  if (ready.scenarios.empty()) throw std::logic_error("the exercise " + exercise.name());
  ReadyScenario scenario = std::move(ready.scenarios.front());
  if (!classroom.salt) return scenario;
  const std::uint64_t hidden = hidden_seed(*classroom.salt, exercise.name() + '/' + check.name);
  scenario.scenario.seeds.first += hidden;
  scenario.scenario.seeds.last += hidden;
  return scenario;
}

}  // namespace ordeal::tools
