#include <algorithm>
#include <atomic>
#include <charconv>
#include <filesystem>
#include <thread>

#include "tools/cli/commands.hpp"
#include "tools/cli/usage.hpp"
#include "tools/learn/class_report.hpp"
#include "tools/learn/course_folder.hpp"
#include "tools/learn/orphan_reaper.hpp"
#include "tools/learn/shell.hpp"
#include "tools/learn/submission.hpp"
#include "tools/support/parse_integer.hpp"
#include "tools/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

struct TeachArgs {
  Args places;
  std::optional<std::string> due;
  std::optional<std::string> salt;
};

CommandLine teach_command_line(TeachArgs& args) {
  CommandLine line(
      "teach", "teach [N] FOLDER [flags]",
      "creates a course in a new folder. With N, grades the submissions for exercise N and reports "
      "how common each misconception is.",
      {{"teach spring --due 2027-01-18", "handouts, points, due dates and a salt"},
       {"teach 3 handed_in --salt spring/staff/salt",
        "each folder in handed_in/ is one submission; the grades go to handed_in-grades/"}});
  line.add_positionals("FOLDER", args.places, 1, 2);
  line.add({"--due", "DATE", "the course's first due date, such as 2027-01-18"}, args.due);
  line.add({"--salt", "FILE", "derive secret grading seeds from this file"}, args.salt);
  return line;
}

std::optional<std::chrono::sys_days> read_date(const std::string& text) {
  int year = 0;
  unsigned month = 0, day = 0;
  if (text.size() != 10 || text[4] != '-' || text[7] != '-') return std::nullopt;
  std::from_chars(text.data(), text.data() + 4, year);
  std::from_chars(text.data() + 5, text.data() + 7, month);
  std::from_chars(text.data() + 8, text.data() + 10, day);
  const std::chrono::year_month_day date{std::chrono::year(year), std::chrono::month(month),
                                         std::chrono::day(day)};
  return date.ok() ? std::optional(std::chrono::sys_days(date)) : std::nullopt;
}

std::vector<fs::path> folders_in(const fs::path& folder) {
  std::vector<fs::path> folders;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(folder, ignored)) {
    const bool is_hidden = entry.path().filename().string().starts_with('.');
    if (entry.is_directory(ignored) && !is_hidden) folders.push_back(entry.path());
  }
  std::ranges::sort(folders);
  return folders;
}

// Grades each submission in a separate process, so that a failure in one does not affect the
// others.
std::vector<Grade> grade_all(const std::vector<fs::path>& folders, const std::string& command,
                             FolderDraft& draft) {
  std::vector<Grade> grades(folders.size());
  std::vector<std::string> results(folders.size());
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < folders.size(); i = next++) {
      results[i] =
          run_in_shell(command + shell_quote(fs::absolute(folders[i]).string()) + " 2>/dev/null")
              .output;
      grades[i] = read_grade(folders[i].filename().string(), results[i]);
    }
  };
  {
    const OrphanReaper reaper;  // for a grading process that is killed before it has cleaned up
    std::vector<std::jthread> workers;
    const unsigned count = std::max(1U, std::thread::hardware_concurrency());
    for (unsigned i = 0; i < count; ++i) workers.emplace_back(work);
  }
  for (std::size_t i = 0; i < folders.size(); ++i) {
    draft.write(grades[i].name + ".json", results[i]);
  }
  return grades;
}

class Staff {
 public:
  Staff(const TeachArgs& args, const ProtocolSpecs& specs, Environment& env, const fs::path& course)
      : args_(args), specs_(specs), env_(env), course_(course) {}

  ExitCode make_course(const fs::path& place) {
    const auto due = read_date(args_.due.value_or(""));
    if (!due)
      return print_outcome(ExitCode::usage, "--due takes the first due date, such as 2027-01-18");
    std::vector<Exercise> exercises;
    for (const fs::path& folder : exercise_folders(course_)) exercises.push_back(read(folder));
    FolderDraft draft(place);
    add_course(draft, exercises, *due, {specs_, env_});
    if (!draft.publish()) {
      return print_outcome(ExitCode::output_lost,
                           place.string() + "/ was not created: " + draft.error());
    }
    env_.out << "made " << place.string() << "/: " << exercises.size()
             << " exercises; distribute handouts/, and keep staff/ private\n";
    return ExitCode::ok;
  }

  ExitCode grade(std::uint64_t number, fs::path handed_in) {
    const std::vector<fs::path> folders = folders_in(handed_in);
    if (folders.empty()) {
      return print_outcome(ExitCode::not_found, "there are no folders in " + handed_in.string());
    }
    for (const fs::path& folder : exercise_folders(course_)) {
      const Exercise exercise = read(folder);
      if (static_cast<std::uint64_t>(exercise.number()) != number) continue;
      if (!handed_in.has_filename()) handed_in = handed_in.parent_path();
      return grade(exercise, folders, handed_in.string() + "-grades");
    }
    return print_outcome(ExitCode::not_found, "there is no exercise " + std::to_string(number) +
                                                  "; " + sim_command("learn") + " lists them");
  }

 private:
  ExitCode grade(const Exercise& exercise, const std::vector<fs::path>& folders,
                 const fs::path& place) {
    const std::string warning = exercise.kind == "program" ? Sandbox({}).warning() : "";
    if (!warning.empty()) env_.err << hanging("warning: ", warning);
    for (const fs::path& folder : folders) {
      if (const auto refusal = reason_to_refuse(folder)) {
        env_.err << list_item_line("warning: ", folder.string() + " is refused: " + *refusal);
      }
    }
    std::string command = "timeout --kill-after=5 1800 prlimit --as=8589934592 " +
                          shell_quote(fs::read_symlink("/proc/self/exe").string()) + " learn " +
                          std::to_string(exercise.number()) + " --grade gradescope ";
    if (args_.salt) command += "--salt " + shell_quote(fs::absolute(*args_.salt).string()) + ' ';
    FolderDraft draft(place);
    const std::vector<Grade> grades = grade_all(folders, command + "--folder ", draft);
    const std::string report = class_report(exercise, grades);
    draft.write("grades.csv", grade_table(exercise, grades));
    draft.write("report.txt", report);
    if (!draft.replace()) {
      return print_outcome(ExitCode::output_lost,
                           place.string() + "/ was not created: " + draft.error());
    }
    env_.out << report << "\nSee " << place.string() << "/grades.csv\n";
    return ExitCode::ok;
  }

  Exercise read(const fs::path& folder) {
    std::vector<Diagnostic> diagnostics;
    auto exercise = read_exercise(folder, diagnostics);
    for (const Diagnostic& diagnostic : diagnostics) env_.err << render(diagnostic, false);
    if (!exercise) throw std::logic_error("the exercise " + folder.string());
    return *std::move(exercise);
  }

  ExitCode print_outcome(ExitCode exit, const std::string& problem) {
    const Style style = style_for(env_, "auto", env_.err_is_terminal);
    env_.err << list_item_line(style.painted(Tint::bad, "error:") + ' ', problem);
    return exit;
  }

  const TeachArgs& args_;
  const ProtocolSpecs& specs_;
  Environment& env_;
  const fs::path course_;
};

}  // namespace

ExitCode cmd_teach(const Args& arguments, const ProtocolSpecs& specs, Environment& env) {
  TeachArgs args;
  CommandLine line = teach_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  Staff staff(args, specs, env, fs::canonical(find_shared(env, "exercises")));
  if (args.places.size() == 1) return staff.make_course(args.places.front());
  std::uint64_t number = 0;
  if (!parse_unsigned(args.places.front(), number)) {
    return report_usage_error(
        {"CLI006", "expected an exercise number, not \"" + args.places.front() + "\""},
        line.usage(), style_for(env, "auto", env.err_is_terminal), env);
  }
  return staff.grade(number, args.places.back());
}

std::string teach_help() {
  TeachArgs args;
  return teach_command_line(args).help();
}

}  // namespace ordeal::tools
