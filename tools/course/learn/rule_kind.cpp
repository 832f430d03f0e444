#include <algorithm>
#include <memory>

#include "tools/analysis/failure/causes.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/course/learn/answers.hpp"
#include "tools/course/learn/kinds.hpp"

namespace ordeal::tools {
namespace {

FinishedRun first_run(const ValidatedScenario& ready) {
  sim::StackPool stacks(ready.scenario.stack_size);
  const ExecuteOptions requested{ready.scenario.seeds.first, {}, false, false};
  FinishedRun run = execute_run(ready, requested, stacks);
  find_causes(ready, requested, run, stacks);
  return run;
}

// Returns the failure report without the file names and commands that would reveal the answer.
std::string report_of(const std::string& name, ValidatedScenario ready) {
  ready.scenario.name = name;
  ready.scenario.location = {name, 0, 0};
  for (Check& check : ready.scenario.checks) check.location = {};
  FinishedRun run = first_run(ready);
  run.record.wall_ns = 0;
  return run_report({Style{}, ready.scenario, run.result, run.record, {}, {}, ""});
}

std::string begin_rule(FolderDraft& draft, const Exercise& exercise,
                       const CourseContext& course_context) {
  std::string protocol;
  for (const ExerciseCheck& check : exercise.checks) {
    const ValidatedScenario ready = read_check(exercise, check, {}, course_context);
    protocol = ready.scenario.protocol;
    draft.write(check.name + ".txt", report_of(check.name, ready));
  }
  draft.write(kAnswersFile, empty_answers(exercise, "# The rule that was missing in each run. " +
                                                        sim_command("list protocols " + protocol) +
                                                        " lists the names.\n"));
  return kAnswersFile;
}

// Accepts an answer if that variant produces the same trace digest as the original run. Names are
// not compared.
ExerciseCheckResult check_rule(const Answers& answers, const Exercise& exercise,
                               const CourseContext& course_context, const ExerciseCheck& check) {
  const Result<const Value*> given = answers.answer_to(check.name);
  if (!given.ok()) return failed_check(check, given.error().message);
  const Value* answer = *given;
  const ValidatedScenario target = read_check(exercise, check, {}, course_context);
  std::vector<std::string> names;
  for (const protocols::VariantSpec& variant : target.spec->variants) names.push_back(variant.name);
  if (std::ranges::find(names, answer->text) == names.end()) {
    return failed_check(
        check, "no rule of " + target.scenario.protocol + " is called \"" + answer->text + '"',
        "valid names: " + comma_list(names));
  }
  const FinishedRun wanted = first_run(target);
  const FinishedRun found =
      first_run(read_check(exercise, check, {"nodes.variant=" + answer->text}, course_context));
  ExerciseCheckResult part{&check, found.record.digest == wanted.record.digest, 1};
  if (part.is_passed) return part;
  part.title = "a different rule was missing";
  part.details = found.record.verdict == RunVerdict::violation
                     ? "Without that rule, a different violation occurs: " + found.record.title
                     : "If only that rule is missing, this run has no violation.";
  return part;
}

SubmissionChecker open_rule(const Exercise& exercise, const std::filesystem::path& folder,
                            const CourseContext& course_context) {
  const auto answers = std::make_shared<const Answers>(folder);
  return [answers, &exercise, &course_context](const ExerciseCheck& check) {
    return check_rule(*answers, exercise, course_context, check);
  };
}

}  // namespace

ExerciseKind rule_kind() { return {"rule", {kAnswersFile}, &begin_rule, &open_rule}; }

}  // namespace ordeal::tools
