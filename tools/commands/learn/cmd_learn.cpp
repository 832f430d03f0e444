#include <algorithm>
#include <filesystem>
#include <limits>
#include <sstream>

#include "sim/process/host.hpp"
#include "tools/commands/learn/lesson_json.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_session.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/course/learn/course.hpp"
#include "tools/course/learn/grade.hpp"
#include "tools/course/learn/grader.hpp"
#include "tools/course/learn/progress.hpp"
#include "tools/course/learn/submission.hpp"
#include "tools/course/learn/submitted_files.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// The context and actions of one `sim learn` invocation.
class Lesson {
 public:
  Lesson(const Invocation& call, const Course& course)
      : call_(call),
        env_(call.env),
        course_(course),
        workspace_(find_workspace(course.exercises)),
        style_(call.out_style()),
        context_{call.specs, call.env, call.value(flag::kLanguage).value_or(""),
                 call.value(flag::kSeeds)} {}

  ExitCode list() {
    if (is_json_) return print(exercises_document(course_.exercises, workspace_));
    bool has_begun = false;
    for (const Exercise& exercise : course_.exercises) {
      const std::string progress = progress_text(exercise, workspace_);
      has_begun = has_begun || !progress.empty();
      env_.out << padded(std::to_string(exercise.number()), 4)
               << style_.painted(Tint::strong, exercise.title)
               << (progress.empty() ? "" : "  [" + progress + ']') << '\n'
               << hanging("    ", exercise.question);
    }
    env_.out << '\n' << next_text(has_begun ? "Next: " : "Begin with: ") << '\n';
    return ExitCode::ok;
  }

  Result<ExitCode> study(const Exercise& exercise) {
    std::error_code ignored;
    const bool is_inside = fs::current_path(ignored).filename() == exercise.name();
    const fs::path folder =
        call_.value(flag::kFolder).value_or(is_inside ? "." : workspace_ / exercise.name());
    const bool is_new = !call_.has(flag::kGrade) && !fs::exists(folder, ignored);
    const bool chooses_code = call_.has(flag::kReuse) || call_.has(flag::kStarter);
    if (!exercise.is_program() && (call_.has(flag::kLanguage) || chooses_code)) {
      warn("--language, --reuse and --starter have no effect: this exercise needs no program");
    } else if (!is_new && chooses_code) {
      warn("--reuse and --starter have no effect, because " + folder.string() + " exists");
    }
    if (call_.has(flag::kGrade)) return grade(exercise, folder);
    return is_new ? begin(exercise, folder) : check(exercise, folder);
  }

 private:
  ExitCode print(const std::string& text, ExitCode exit = ExitCode::ok) {
    env_.out << text;
    return exit;
  }
  void warn(const std::string& text) { env_.err << list_item_line("warning: ", text); }

  Result<ExitCode> begin(const Exercise& exercise, const fs::path& folder) {
    if (exercise.is_program()) ORDEAL_TRY(choose_code(exercise));
    FolderDraft draft(folder);
    const std::string file = add_handout(draft, exercise, context_);
    ORDEAL_TRY(draft.publish());
    if (is_json_) return print(handout_document(exercise, folder, file));
    env_.out << "made " << folder.string() << "/: read README.md there, work in " << file
             << ", and run " << command_for(exercise) << " again\n";
    if (const auto& earlier = context_.carried_from) {
      env_.out << file << " is a copy of your " << (*earlier / file).string() << '\n';
    }
    return ExitCode::ok;
  }

  // Selects the student's earlier program or else the starter code. Fails if neither is available.
  Status choose_code(const Exercise& exercise) {
    std::optional<fs::path> earlier = call_.value(flag::kReuse);
    if (!earlier && !call_.has(flag::kStarter) && exercise.continues != 0) {
      earlier = workspace_ / course_.find(exercise.continues)->name();
    }
    if (const auto own = earlier ? find_submission(*earlier, context_.language) : std::nullopt) {
      context_.language = own->language->name;
      context_.carried_from = earlier;
      return {};
    }
    if (call_.has(flag::kReuse))
      return Error{ExitCode::not_found,
                   "there is no program to start with in " + *call_.value(flag::kReuse)};
    context_.language = call_.value(flag::kLanguage).value_or(course_languages().front().name);
    std::vector<std::string> available;
    for (const CourseLanguage& language : course_languages()) {
      if (fs::exists(language.starter_of(exercise))) available.push_back(language.name);
    }
    if (std::ranges::contains(available, context_.language)) return {};
    const std::string own_code = "start with a program of your own: --reuse DIR";
    if (!available.empty()) {
      return Error{ExitCode::not_found, "this exercise has no starter code in " +
                                            context_.language + "; choose " +
                                            alternatives_text(available) + ", or " + own_code};
    }
    return Error{
        ExitCode::not_found,
        "the starter code of this exercise is a solution of exercise " +
            std::to_string(exercise.continues) + ", so only the package " + kSolutionsPackage +
            " has it. Solve that exercise in this folder first, use your teacher's handout, or " +
            own_code};
  }

  // Returns the checker for the student's own folder.
  Result<SubmissionChecker> open(const Exercise& exercise, const fs::path& folder) {
    const ExerciseKind& kind = *find_exercise_kind(exercise.kind);
    if (const auto problem = misplacement(folder, kind.files)) {
      return fail_every_check(*problem);
    }
    const auto program =
        exercise.is_program() ? find_submission(folder, context_.language) : std::nullopt;
    if (program) ORDEAL_TRY(prepare_program(exercise, *program));
    return kind.open(exercise, folder, context_);
  }

  // Makes the conditions the same as in grading, or warns of the difference.
  Status prepare_program(const Exercise& exercise, const Submission& program) {
    const CourseLanguage& language = *program.language;
    ORDEAL_TRY(language.find_tool());
    const fs::path own_library = program.folder / language.library;
    const std::string library = read_file_or_empty(language.library_of(exercise));
    if (!fs::exists(own_library)) (void)write_file_atomically(own_library, library);
    if (read_file_or_empty(own_library) != library) {
      warn(own_library.string() +
           " differs from the library that the grader supplies; delete it "
           "to get that one");
    }
    limit_traced_programs();
    const std::string& obstacle = sim::process::tracing_obstacle();
    context_.is_traced = obstacle.empty();
    if (!context_.is_traced) warn(lockstep_warning(obstacle));
    return {};
  }

  // Runs the exercise's checks in order and stops at the first failure.
  Result<ExitCode> check(const Exercise& exercise, const fs::path& folder) {
    if (!is_json_)
      env_.out << exercise.number() << ". " << style_.painted(Tint::strong, exercise.title)
               << "\n\n";
    const SubmissionChecker evaluate = ORDEAL_TRY(open(exercise, folder));
    std::vector<ExerciseCheckResult> results;
    std::size_t passed = 0;
    for (const ExerciseCheck& each : exercise.checks) {
      results.push_back(evaluate(each));
      if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
      if (!results.back().is_passed) break;
      ++passed;
      if (is_json_) continue;
      env_.out << "  " << style_.painted(Tint::good, style_.tick()) << ' '
               << padded(each.name, width_of(exercise)) << each.about << '\n';
    }
    std::error_code ignored;
    const bool counts =
        fs::equivalent(folder, workspace_ / exercise.name(), ignored) && !call_.has(flag::kSeeds);
    if (counts) record_progress(folder, passed);
    const bool has_failed = passed < results.size();
    const Args hints =
        has_failed && call_.has(flag::kHint) ? next_hints(*results.back().check, folder) : Args();
    if (is_json_)
      return print(checks_document(exercise, results, hints),
                   has_failed ? ExitCode::violation : ExitCode::ok);
    if (has_failed) {
      report_failure(exercise, results.back(), hints);
    } else {
      env_.out << "\nAll of it works." << (counts ? ' ' + next_text("Next: ") : "") << "\n\n";
    }
    return end(exercise, passed);
  }

  static std::string command_for(const Exercise& exercise) {
    return sim_command("learn " + std::to_string(exercise.number()));
  }

  std::string next_text(const std::string& lead) const {
    const Exercise* next = next_exercise(course_.exercises, workspace_);
    return next != nullptr ? lead + command_for(*next) : "You have passed every exercise.";
  }

  ExitCode end(const Exercise& exercise, std::size_t passed) {
    const std::size_t failed = passed < exercise.checks.size() ? 1 : 0;
    const std::size_t skipped = exercise.checks.size() - passed - failed;
    env_.out << passed << " passed, " << failed << " failed";
    if (skipped > 0) env_.out << ", " << skipped << " skipped";
    env_.out << '\n';
    return failed == 0 ? ExitCode::ok : ExitCode::violation;
  }

  static std::size_t width_of(const Exercise& exercise) {
    std::size_t width = 0;
    for (const ExerciseCheck& each : exercise.checks) width = std::max(width, each.name.size());
    return width + 2;
  }

  void report_failure(const Exercise& exercise, const ExerciseCheckResult& part,
                      const Args& hints) {
    const ExerciseCheck& check = *part.check;
    env_.out << "  " << style_.painted(Tint::bad, style_.cross()) << ' '
             << padded(check.name, width_of(exercise)) << check.about << "\n\n"
             << hanging("    ", part.title);
    std::istringstream story(part.details);
    for (std::string line; std::getline(story, line);) env_.out << hanging("    ", line);
    if (!part.next.empty()) env_.out << '\n';
    for (const NextCommand& next : part.next) {
      env_.out << "  " << padded(next.purpose, 9) << next.command << '\n';
    }
    if (call_.has(flag::kHint)) {
      env_.out << '\n';
      for (std::size_t i = 0; i < hints.size(); ++i) {
        env_.out << hanging("  hint " + std::to_string(i + 1) + "   ", hints[i]);
      }
    } else if (!check.hints.empty()) {
      env_.out << "  stuck?   add --hint\n";
    }
    env_.out << '\n';
  }

  // Returns one more hint than last time. The count is stored in a file in the student's directory.
  static Args next_hints(const ExerciseCheck& check, const fs::path& folder) {
    const fs::path file = folder / (".hints_" + check.name);
    std::uint64_t given = 0;
    const std::string before = read_file_or_empty(file);
    parse_unsigned(before.substr(0, before.find('\n')), given);
    given = std::min<std::uint64_t>(given + 1, check.hints.size());
    (void)write_file_atomically(file.string(), std::to_string(given) + '\n');
    return {check.hints.begin(), check.hints.begin() + static_cast<std::ptrdiff_t>(given)};
  }

  // Runs all checks and prints the grade. The submission is untrusted.
  Result<ExitCode> grade(const Exercise& exercise, const fs::path& folder) {
    std::error_code ignored;
    if (!fs::exists(folder, ignored)) {
      return Error{ExitCode::not_found, "there is no folder " + folder.string()};
    }
    const GradeFormat form = find_grade_format(*call_.value(flag::kGrade));
    if (form == nullptr) {
      return Error{ExitCode::usage, "--grade is plain, junit or gradescope"};
    }
    const CommandOutput output =
        ORDEAL_TRY(grade_submission(exercise, folder, form, context_, call_.value(flag::kSalt)));
    env_.out << output.text;
    return output.exit;
  }

  const Invocation& call_;
  const bool is_json_ = call_.has(flag::kJson);
  Environment& env_;
  const Course& course_;
  const fs::path workspace_;
  const Style style_;
  CourseContext context_;
};

Status validate_learn_flags(const Invocation& call) {
  if (call.has(flag::kSalt)) ORDEAL_TRY(check_salt(*call.value(flag::kSalt)));
  if (call.has(flag::kSalt) && !call.has(flag::kGrade)) {
    return Error{ExitCode::usage, "--salt has no effect without --grade"};
  }
  if (call.has(flag::kReuse) && call.has(flag::kStarter)) {
    return Error{ExitCode::usage, "give either --reuse or --starter"};
  }
  const auto language = call.value(flag::kLanguage);
  if (language && find_course_language(*language) == nullptr) {
    return Error{ExitCode::usage, "--language is python, cpp or go, not " + *language};
  }
  if (const auto text = call.value(flag::kSeeds)) {
    const std::optional<SeedRange> seeds = parse_seeds(*text);
    if (!seeds || (seeds->last == 0 && !text->contains('.'))) {
      return bad_value("--seeds", "a range such as 1..200", *text);
    }
  }
  if (call.has(flag::kGrade) && call.has(flag::kJson)) {
    return usage_error("CLI007",
                       "--grade and --json exclude each other: --grade gradescope prints JSON");
  }
  return {};
}

}  // namespace

Result<ExitCode> cmd_learn(const Invocation& call) {
  const Course course = ORDEAL_TRY(read_course(call.env));
  ORDEAL_TRY(validate_learn_flags(call));
  Watchdog::clear_interrupt();
  // Disable the wall-clock stall limit. Submissions have their own limits, which do not depend on
  // machine load.
  const Watchdog watch(&exit_on_stall, nullptr, std::numeric_limits<int>::max());
  Lesson lesson(call, course);
  if (call.positionals.empty()) return lesson.list();
  const Exercise* exercise = ORDEAL_TRY(course.get(call.positionals.front()));
  return lesson.study(*exercise);
}

}  // namespace ordeal::tools
