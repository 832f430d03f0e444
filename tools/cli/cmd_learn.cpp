#include <algorithm>
#include <filesystem>
#include <limits>
#include <sstream>

#include "tools/app/referenced_run.hpp"
#include "tools/app/run_session.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/run_flags.hpp"
#include "tools/cli/usage.hpp"
#include "tools/crash/watchdog.hpp"
#include "tools/learn/grade.hpp"
#include "tools/learn/kinds.hpp"
#include "tools/learn/submission.hpp"
#include "tools/support/atomic_file.hpp"
#include "tools/support/parse_integer.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

struct LearnArgs {
  Args numbers;
  std::optional<std::string> language;
  std::optional<std::string> folder;
  std::optional<std::string> grade;
  std::optional<std::string> seeds;
  std::optional<std::string> salt;
  bool hint = false;
};

CommandLine learn_command_line(LearnArgs& args) {
  CommandLine line(
      "learn", "learn [N] [flags]",
      "lists the exercises. With N, creates a folder for exercise N, or checks the solution in it.",
      {{"learn", "list the exercises"},
       {"learn 3", "start exercise 3; run again to check it"},
       {"learn 3 --hint", "show the next hint"},
       {"learn 3 --grade gradescope --folder HANDED_IN", "grade a submission"}});
  line.add_positionals("N", args.numbers, 0, 1);
  line.add({"--language", "NAME", "language of the starter code: python (default) or cpp"},
           args.language);
  line.add({"--folder", "DIR", "folder of the solution; default: the exercise's name"},
           args.folder);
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
  Lesson(const LearnArgs& args, const ProtocolSpecs& specs, Environment& env, fs::path course)
      : args_(args),
        specs_(specs),
        env_(env),
        course_(std::move(course)),
        style_(style_for(env, "auto", env.out_is_terminal)) {}

  ExitCode list() {
    for (const fs::path& folder : exercise_folders(course_)) {
      const auto exercise = read(folder);
      if (!exercise) return ExitCode::invalid_file;
      const std::string number = std::to_string(exercise->number());
      env_.out << padded(number, 4) << style_.painted(Tint::strong, exercise->title) << '\n'
               << hanging("    ", exercise->question);
    }
    env_.out << "\nBegin with: " << sim_command("learn 1") << '\n';
    return ExitCode::ok;
  }

  ExitCode study(std::uint64_t number) {
    for (const fs::path& folder : exercise_folders(course_)) {
      const auto exercise = read(folder);
      if (!exercise) return ExitCode::invalid_file;
      if (static_cast<std::uint64_t>(exercise->number()) == number) return study(*exercise);
    }
    return print_outcome(ExitCode::not_found, "there is no exercise " + std::to_string(number) +
                                                  "; " + sim_command("learn") + " lists them");
  }

 private:
  ExitCode print_outcome(ExitCode exit, const std::string& problem) {
    const Style style = style_for(env_, "auto", env_.err_is_terminal);
    env_.err << list_item_line(style.painted(Tint::bad, "error:") + ' ', problem);
    return exit;
  }

  std::optional<Exercise> read(const fs::path& folder) {
    std::vector<Diagnostic> diagnostics;
    const auto exercise = read_exercise(folder, diagnostics);
    for (const Diagnostic& diagnostic : diagnostics) env_.err << render(diagnostic, false);
    return exercise;
  }

  ExitCode study(const Exercise& exercise) {
    std::error_code ignored;
    const bool is_inside = fs::current_path(ignored).filename() == exercise.name();
    const fs::path folder = args_.folder.value_or(is_inside ? "." : exercise.name());
    if (args_.grade) return grade(exercise, folder);
    return fs::exists(folder, ignored) ? check(exercise, folder) : begin(exercise, folder);
  }

  ExitCode begin(const Exercise& exercise, const fs::path& folder) {
    CourseContext course_context{specs_, env_};
    course_context.language = args_.language.value_or(course_context.language);
    const auto languages = course_languages();
    if (std::ranges::find(languages, course_context.language, &CourseLanguage::name) ==
        languages.end()) {
      return print_outcome(ExitCode::usage,
                           "the course has python and cpp, and no " + course_context.language);
    }
    FolderDraft draft(folder);
    const std::string file = add_handout(draft, exercise, course_context);
    if (!draft.publish()) {
      return print_outcome(ExitCode::output_lost,
                           folder.string() + "/ was not created: " + draft.error());
    }
    env_.out << "made " << folder.string() << "/: read README.md there, work in " << file
             << ", and run " << sim_command("learn " + std::to_string(exercise.number()))
             << " again\n";
    return ExitCode::ok;
  }

  // Runs the exercise's checks in order and stops at the first failure.
  ExitCode check(const Exercise& exercise, const fs::path& folder) {
    env_.out << exercise.number() << ". " << style_.painted(Tint::strong, exercise.title) << "\n\n";
    const CourseContext course_context{specs_, env_, {}, nullptr, args_.seeds, {}};
    const SubmissionChecker evaluate =
        find_exercise_kind(exercise.kind)->open(exercise, folder, course_context);
    std::size_t passed = 0;
    for (const ExerciseCheck& each : exercise.checks) {
      const ExerciseCheckResult part = evaluate(each);
      if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
      if (part.is_passed) {
        ++passed;
        env_.out << "  " << style_.painted(Tint::good, style_.tick()) << ' '
                 << padded(each.name, width_of(exercise)) << each.about << '\n';
        continue;
      }
      report_failure(exercise, part, folder);
      return end(exercise, passed);
    }
    env_.out << "\nAll of it works." << next_text(exercise) << "\n\n";
    return end(exercise, passed);
  }

  std::string next_text(const Exercise& exercise) const {
    for (const fs::path& folder : exercise_folders(course_)) {
      if (folder <= exercise.folder) continue;
      return " Next: " +
             sim_command("learn " + std::to_string(std::stoi(folder.filename().string())));
    }
    return "";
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
    if (!fs::is_directory(folder, ignored)) {
      return print_outcome(ExitCode::not_found, "there is no folder " + folder.string());
    }
    // Hide the parent directory too: it may contain other students' submissions.
    std::vector<fs::path> hidden = {course_, fs::canonical(folder).parent_path()};
    if (args_.salt) hidden.emplace_back(*args_.salt);
    std::optional<Sandbox> sandbox;
    if (exercise.kind == "program") sandbox.emplace(hidden);
    if (sandbox && !sandbox->warning().empty()) {
      env_.err << hanging("warning: ", sandbox->warning());
    }
    const CourseContext course_context{specs_,      env_,      {}, sandbox ? &*sandbox : nullptr,
                                       args_.seeds, args_.salt};
    const std::optional<std::string> refusal = reason_to_refuse(folder);
    const SubmissionChecker evaluate =
        refusal ? fail_every_check("the submission is refused: " + *refusal, "")
                : find_exercise_kind(exercise.kind)->open(exercise, folder, course_context);
    std::vector<ExerciseCheckResult> parts;
    for (const ExerciseCheck& each : exercise.checks) {
      parts.push_back(evaluate(each));
      if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
    }
    const auto text = grade_text(*args_.grade, exercise, parts);
    if (!text) return print_outcome(ExitCode::usage, "--grade is plain, junit or gradescope");
    env_.out << *text;
    return std::ranges::all_of(parts, &ExerciseCheckResult::is_passed) ? ExitCode::ok
                                                                       : ExitCode::violation;
  }

  const LearnArgs& args_;
  const ProtocolSpecs& specs_;
  Environment& env_;
  const fs::path course_;
  const Style style_;
};

}  // namespace

ExitCode cmd_learn(const Args& arguments, const ProtocolSpecs& specs, Environment& env) {
  LearnArgs args;
  CommandLine line = learn_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  const Style style = style_for(env, "auto", env.err_is_terminal);
  const fs::path course = find_shared(env, "exercises");
  if (course.empty()) {
    env.err << style.painted(Tint::bad, "error:") << " no exercises came with this program\n";
    return ExitCode::not_found;
  }
  std::error_code ignored;
  if (args.salt && (!fs::is_regular_file(*args.salt, ignored) || fs::is_empty(*args.salt))) {
    env.err << style.painted(Tint::bad, "error:") << " there is no salt in " << *args.salt
            << ": the file must contain some random text\n";
    return ExitCode::not_found;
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
  return lesson.study(number);
}

std::string learn_help() {
  LearnArgs args;
  return learn_command_line(args).help();
}

}  // namespace ordeal::tools
