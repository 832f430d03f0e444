#include <algorithm>
#include <filesystem>
#include <limits>
#include <sstream>

#include "sim/process/host.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/cli/usage.hpp"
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

struct LearnArgs {
  Args numbers;
  std::optional<std::string> language;
  std::optional<std::string> folder;
  std::optional<std::string> from;
  std::optional<std::string> grade;
  std::optional<std::string> seeds;
  std::optional<std::string> salt;
  bool starter = false;
  bool hint = false;
};

CommandLine learn_command_line(LearnArgs& args) {
  CommandLine line(
      "learn", "learn [N] [flags]",
      "lists the exercises. With N, creates a folder for exercise N, or checks the solution in it.",
      {{"learn", "list the exercises and your progress"},
       {"learn 3", "start exercise 3; run again to check it"},
       {"learn 3 --hint", "show the next hint"},
       {"learn 3 --grade gradescope --folder HANDED_IN", "grade a submission"}});
  line.add_positionals("N", args.numbers, 0, 1);
  line.add({"--language", "NAME", "language of the program: python (default), cpp or go"},
           args.language);
  line.add({"--folder", "DIR", "folder of the solution; default: the exercise's name"},
           args.folder);
  line.add(
      {"--from", "DIR", "start with your program in DIR; default: the exercise that N continues"},
      args.from);
  line.add({"--starter", "", "start with the starter code instead of your earlier program"},
           args.starter);
  line.add({"--hint", "", "show a hint for the first check that fails"}, args.hint);
  line.add({"--grade", "FORM", "run every check and print the score: plain, junit or gradescope"},
           args.grade);
  line.add({"--seeds", "A..B", "grade with these seeds instead of the public seeds"}, args.seeds);
  line.add({"--salt", "FILE", "derive secret grading seeds from this file"}, args.salt);
  return line;
}

// The context and actions of one `sim learn` invocation.
class Lesson {
 public:
  Lesson(const LearnArgs& args, const protocols::ProtocolCatalog& specs, Environment& env,
         const Course& course)
      : args_(args),
        env_(env),
        course_(course),
        workspace_(find_workspace(course.exercises)),
        style_(style_for(env, "auto", env.out_is_terminal)),
        context_{specs, env, args.language.value_or(""), args.seeds} {}

  ExitCode list() {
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

  ExitCode study(const Exercise& exercise) {
    std::error_code ignored;
    const bool is_inside = fs::current_path(ignored).filename() == exercise.name();
    const fs::path folder = args_.folder.value_or(is_inside ? "." : workspace_ / exercise.name());
    const bool is_new = !args_.grade && !fs::exists(folder, ignored);
    if (exercise.kind != "program" && (args_.language || args_.from || args_.starter)) {
      warn("--language, --from and --starter have no effect: this exercise needs no program");
    } else if (!is_new && (args_.from || args_.starter)) {
      warn("--from and --starter have no effect, because " + folder.string() + " exists");
    }
    if (args_.grade) return grade(exercise, folder);
    return is_new ? begin(exercise, folder) : check(exercise, folder);
  }

 private:
  ExitCode error(ExitCode exit, const std::string& problem) {
    return report_course_error(env_, exit, problem);
  }
  void warn(const std::string& text) { env_.err << list_item_line("warning: ", text); }

  ExitCode begin(const Exercise& exercise, const fs::path& folder) {
    if (exercise.kind == "program") {
      if (const auto problem = choose_code(exercise)) return error(ExitCode::not_found, *problem);
    }
    FolderDraft draft(folder);
    const std::string file = add_handout(draft, exercise, context_);
    if (!draft.publish()) {
      return error(ExitCode::output_lost, folder.string() + "/ was not created: " + draft.error());
    }
    env_.out << "made " << folder.string() << "/: read README.md there, work in " << file
             << ", and run " << command_for(exercise) << " again\n";
    if (const auto& earlier = context_.carried_from) {
      env_.out << file << " is a copy of your " << (*earlier / file).string() << '\n';
    }
    return ExitCode::ok;
  }

  // Selects the student's earlier program or else the starter code. Returns the problem if neither
  // is available.
  std::optional<std::string> choose_code(const Exercise& exercise) {
    std::optional<fs::path> earlier = args_.from;
    if (!earlier && !args_.starter && exercise.continues != 0) {
      earlier = workspace_ / course_.find(exercise.continues)->name();
    }
    if (const auto own = earlier ? find_submission(*earlier, context_.language) : std::nullopt) {
      context_.language = own->language->name;
      context_.carried_from = earlier;
      return std::nullopt;
    }
    if (args_.from) return "there is no program to start with in " + *args_.from;
    context_.language = args_.language.value_or(course_languages().front().name);
    std::vector<std::string> available;
    for (const CourseLanguage& language : course_languages()) {
      if (fs::exists(language.starter_of(exercise))) available.push_back(language.name);
    }
    if (std::ranges::count(available, context_.language) != 0) return std::nullopt;
    const std::string own_code = "start with a program of your own: --from DIR";
    if (!available.empty()) {
      return "this exercise has no starter code in " + context_.language + "; choose " +
             alternatives_text(available) + ", or " + own_code;
    }
    return "the starter code of this exercise is a solution of exercise " +
           std::to_string(exercise.continues) + ", so only the package " + kSolutionsPackage +
           " has it. Solve that exercise in this folder first, use your teacher's handout, or " +
           own_code;
  }

  // Returns the checker for the student's own folder, or null after an error.
  SubmissionChecker open(const Exercise& exercise, const fs::path& folder) {
    const ExerciseKind& kind = *find_exercise_kind(exercise.kind);
    if (const auto problem = misplacement(folder, kind.files)) {
      return fail_every_check(*problem, "");
    }
    const auto program =
        exercise.kind == "program" ? find_submission(folder, context_.language) : std::nullopt;
    if (program && !prepare_program(exercise, *program)) return nullptr;
    return kind.open(exercise, folder, context_);
  }

  // Makes the conditions the same as in grading, or warns of the difference.
  bool prepare_program(const Exercise& exercise, const Submission& program) {
    const CourseLanguage& language = *program.language;
    if (!language.find_tool()) {
      error(ExitCode::not_found, missing_tool_text(language));
      return false;
    }
    const fs::path own_library = program.folder / language.library;
    const std::string library = read_file_or_empty(language.library_of(exercise));
    if (!fs::exists(own_library)) write_file_atomically(own_library, library);
    if (read_file_or_empty(own_library) != library) {
      warn(own_library.string() +
           " differs from the library that the grader supplies; delete it "
           "to get that one");
    }
    limit_traced_programs();
    const std::string& obstacle = sim::process::tracing_obstacle();
    context_.is_traced = obstacle.empty();
    if (!context_.is_traced) warn(lockstep_warning(obstacle));
    return true;
  }

  // Runs the exercise's checks in order and stops at the first failure.
  ExitCode check(const Exercise& exercise, const fs::path& folder) {
    env_.out << exercise.number() << ". " << style_.painted(Tint::strong, exercise.title) << "\n\n";
    const SubmissionChecker evaluate = open(exercise, folder);
    if (!evaluate) return ExitCode::not_found;
    std::size_t passed = 0;
    for (const ExerciseCheck& each : exercise.checks) {
      const ExerciseCheckResult part = evaluate(each);
      if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
      if (!part.is_passed) {
        report_failure(exercise, part, folder);
        break;
      }
      ++passed;
      env_.out << "  " << style_.painted(Tint::good, style_.tick()) << ' '
               << padded(each.name, width_of(exercise)) << each.about << '\n';
    }
    std::error_code ignored;
    const bool counts =
        fs::equivalent(folder, workspace_ / exercise.name(), ignored) && !args_.seeds;
    if (counts) record_progress(folder, passed);
    if (passed == exercise.checks.size()) {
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
                      const fs::path& folder) {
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
    if (args_.hint) {
      report_hint(check, folder);
    } else if (!check.hints.empty()) {
      env_.out << "  stuck?   add --hint\n";
    }
    env_.out << '\n';
  }

  // Prints one more hint than last time. The count is stored in a file in the student's directory.
  void report_hint(const ExerciseCheck& check, const fs::path& folder) {
    const fs::path file = folder / (".hints_" + check.name);
    std::uint64_t given = 0;
    const std::string before = read_file_or_empty(file);
    parse_unsigned(before.substr(0, before.find('\n')), given);
    given = std::min<std::uint64_t>(given + 1, check.hints.size());
    write_file_atomically(file.string(), std::to_string(given) + '\n');
    env_.out << '\n';
    for (std::uint64_t i = 0; i < given; ++i) {
      env_.out << hanging("  hint " + std::to_string(i + 1) + "   ", check.hints[i]);
    }
  }

  // Runs all checks and prints the grade. The submission is untrusted.
  ExitCode grade(const Exercise& exercise, const fs::path& folder) {
    std::error_code ignored;
    if (!fs::exists(folder, ignored)) {
      return error(ExitCode::not_found, "there is no folder " + folder.string());
    }
    if (!grade_text(*args_.grade, exercise, {})) {
      return error(ExitCode::usage, "--grade is plain, junit or gradescope");
    }
    const CommandOutput output =
        grade_submission(exercise, folder, *args_.grade, context_, args_.salt);
    env_.out << output.text;
    return output.exit;
  }

  const LearnArgs& args_;
  Environment& env_;
  const Course& course_;
  const fs::path workspace_;
  const Style style_;
  CourseContext context_;
};

}  // namespace

ExitCode cmd_learn(const Args& arguments, const protocols::ProtocolCatalog& specs,
                   Environment& env) {
  LearnArgs args;
  CommandLine line = learn_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  const Style style = style_for(env, "auto", env.err_is_terminal);
  const Course course = read_course(env);
  if (course.exit != ExitCode::ok) return course.exit;
  if (args.salt && !accept_salt(env, *args.salt)) return ExitCode::not_found;
  if (args.salt && !args.grade) {
    return report_course_error(env, ExitCode::usage, "--salt has no effect without --grade");
  }
  if (args.from && args.starter) {
    return report_course_error(env, ExitCode::usage, "give either --from or --starter");
  }
  if (args.language && find_course_language(*args.language) == nullptr) {
    return report_course_error(env, ExitCode::usage,
                               "--language is python, cpp or go, not " + *args.language);
  }
  if (args.seeds) {
    const std::optional<SeedRange> seeds = parse_seeds(*args.seeds);
    if (!seeds || (seeds->last == 0 && args.seeds->find('.') == std::string::npos)) {
      return report_usage_error(
          {"CLI006", "--seeds takes a range such as 1..200, not \"" + *args.seeds + '"'},
          line.usage(), style, env);
    }
  }
  Watchdog::clear_interrupt();
  // Disable the wall-clock stall limit. Submissions have their own limits, which do not depend on
  // machine load.
  const Watchdog watch(&exit_on_stall, nullptr, std::numeric_limits<int>::max());
  Lesson lesson(args, specs, env, course);
  if (args.numbers.empty()) return lesson.list();
  std::uint64_t number = 0;
  if (!parse_unsigned(args.numbers.front(), number)) {
    return report_usage_error(
        {"CLI006", "expected an exercise number, not \"" + args.numbers.front() + "\""},
        line.usage(), style, env);
  }
  const Exercise* exercise = course.find(number);
  return exercise != nullptr ? lesson.study(*exercise) : report_unknown_exercise(env, number);
}

std::string learn_help() {
  LearnArgs args;
  return learn_command_line(args).help();
}

}  // namespace ordeal::tools
