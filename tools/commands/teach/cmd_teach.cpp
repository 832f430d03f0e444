#include <algorithm>
#include <atomic>
#include <ctime>
#include <filesystem>
#include <set>
#include <thread>

#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/course/learn/class_report.hpp"
#include "tools/course/learn/course_folder.hpp"
#include "tools/course/learn/grader.hpp"
#include "tools/course/learn/orphan_reaper.hpp"
#include "tools/course/learn/shell.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

struct TeachArgs {
  Args places;
  std::optional<std::string> due;
  std::optional<std::string> release;
  std::optional<std::string> salt;
};

CommandLine teach_command_line(TeachArgs& args) {
  CommandLine line(
      "teach", "teach [N] FOLDER [flags]",
      "creates a course in a new folder. With N, grades the submissions for exercise N and reports "
      "how common each misconception is.",
      {{"teach spring --due 2027-01-18", "handouts, points, due dates and a salt"},
       {"teach spring --release today", "publish the held handouts whose date has come"},
       {"teach 3 handed_in --salt spring/staff/salt",
        "each folder in handed_in/ is one submission; the grades go to handed_in-grades/"}});
  line.add_positionals("FOLDER", args.places, 1, 2);
  line.add({"--due", "DATE", "the course's first due date, such as 2027-01-18"}, args.due);
  line.add({"--release", "DATE", "publish the handouts that are held until DATE, or until `today`"},
           args.release);
  line.add({"--salt", "FILE", "derive secret grading seeds from this file"}, args.salt);
  return line;
}

// Returns the entries of `folder` that are not hidden. A loose file counts as a misplaced
// submission.
std::vector<fs::path> submissions_in(const fs::path& folder) {
  std::vector<fs::path> submissions;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(folder, ignored)) {
    if (!entry.path().filename().string().starts_with('.')) submissions.push_back(entry.path());
  }
  std::ranges::sort(submissions);
  return submissions;
}

// Grades each submission in a separate process, so that a failure in one does not affect the
// others. Prints each distinct warning or error of those processes once.
std::vector<Grade> grade_all(const std::vector<fs::path>& folders, const std::string& command,
                             FolderDraft& draft, Environment& env) {
  std::vector<std::string> results(folders.size());
  const auto error_file = [&](std::size_t i) { return draft.file('.' + std::to_string(i)); };
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < folders.size(); i = next++) {
      results[i] = run_in_shell(command + shell_quote(fs::absolute(folders[i]).string()) + " 2>" +
                                shell_quote(error_file(i).string()))
                       .output;
    }
  };
  {
    const OrphanReaper reaper;  // for a grading process that is killed before it has cleaned up
    std::vector<std::jthread> workers;
    const unsigned count = std::max(1U, std::thread::hardware_concurrency());
    for (unsigned i = 0; i < count; ++i) workers.emplace_back(work);
  }
  std::vector<Grade> grades;
  std::set<std::string> printed;
  for (std::size_t i = 0; i < folders.size(); ++i) {
    grades.push_back(read_grade(folders[i].filename().string(), results[i]));
    draft.write(grades[i].name + ".json", results[i]);
    const std::string errors = read_file_or_empty(error_file(i));
    if (printed.insert(errors).second) env.err << errors;
    std::error_code ignored;
    fs::remove(error_file(i), ignored);
  }
  return grades;
}

class Staff {
 public:
  Staff(const TeachArgs& args, const protocols::ProtocolCatalog& specs, Environment& env,
        const Course& course)
      : args_(args), specs_(specs), env_(env), course_(course) {}

  ExitCode make_course(const fs::path& place) {
    const auto due = read_date(args_.due.value_or(""));
    if (!due) return error(ExitCode::usage, "--due takes the first due date, such as 2027-01-18");
    FolderDraft draft(place);
    std::string numbers;
    for (const int number : add_course(draft, course_, *due, {specs_, env_})) {
      numbers += (numbers.empty() ? "" : ", ") + std::to_string(number);
    }
    if (!draft.publish()) {
      return error(ExitCode::output_lost, place.string() + "/ was not created: " + draft.error());
    }
    if (!numbers.empty()) warn_of_missing_package("there are no handouts for exercises " + numbers);
    env_.out << "made " << place.string() << "/: " << course_.exercises.size()
             << " exercises; distribute handouts/, and keep staff/ private\n";
    return ExitCode::ok;
  }

  ExitCode release(const fs::path& place) {
    const auto day = *args_.release == "today" ? local_date() : read_date(*args_.release);
    if (!day)
      return error(ExitCode::usage, "--release takes `today` or a date, such as 2027-03-02");
    return release_handouts(place, *day, env_);
  }

  ExitCode grade(std::uint64_t number, fs::path handed_in) {
    const std::vector<fs::path> folders = submissions_in(handed_in);
    if (folders.empty()) {
      return error(ExitCode::not_found, "there are no folders in " + handed_in.string());
    }
    const Exercise* exercise = course_.find(number);
    if (exercise == nullptr) return report_unknown_exercise(env_, number);
    if (args_.salt && !accept_salt(env_, *args_.salt)) return ExitCode::not_found;
    if (!course_.has_solutions()) warn_of_missing_package("the report suggests no likely mistakes");
    if (!handed_in.has_filename()) handed_in = handed_in.parent_path();
    return grade(*exercise, folders, handed_in.string() + "-grades");
  }

 private:
  ExitCode grade(const Exercise& exercise, const std::vector<fs::path>& folders,
                 const fs::path& place) {
    std::string command = "timeout --kill-after=5 1800 prlimit --as=8589934592 " +
                          shell_quote(fs::read_symlink("/proc/self/exe").string()) + " learn " +
                          std::to_string(exercise.number()) + " --grade gradescope ";
    if (args_.salt) command += "--salt " + shell_quote(fs::absolute(*args_.salt).string()) + ' ';
    FolderDraft draft(place);
    std::vector<Grade> grades = grade_all(folders, command + "--folder ", draft, env_);
    for (std::size_t i = 0; i < folders.size(); ++i) {
      grades[i].problem = submission_problem(exercise, folders[i]).value_or(grades[i].problem);
    }
    const std::string report = class_report(exercise, grades);
    draft.write("grades.csv", grade_table(exercise, grades));
    draft.write("report.txt", report);
    if (!draft.replace()) {
      return error(ExitCode::output_lost, place.string() + "/ was not created: " + draft.error());
    }
    env_.out << report << "\nSee " << place.string() << "/grades.csv\n";
    return ExitCode::ok;
  }

  static std::optional<std::chrono::sys_days> local_date() {
    const std::time_t now = std::time(nullptr);
    std::tm local{};
    ::localtime_r(&now, &local);
    return std::chrono::floor<std::chrono::days>(
        std::chrono::system_clock::from_time_t(now + local.tm_gmtoff));
  }

  void warn_of_missing_package(const std::string& consequence) {
    env_.err << list_item_line("warning: ", consequence + ", because the package " +
                                                kSolutionsPackage + " is not installed");
  }

  ExitCode error(ExitCode exit, const std::string& problem) {
    return report_course_error(env_, exit, problem);
  }

  const TeachArgs& args_;
  const protocols::ProtocolCatalog& specs_;
  Environment& env_;
  const Course& course_;
};

}  // namespace

ExitCode cmd_teach(const Args& arguments, const protocols::ProtocolCatalog& specs,
                   Environment& env) {
  TeachArgs args;
  CommandLine line = teach_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  const bool is_grading = args.places.size() == 2;
  if (is_grading ? args.due || args.release : args.salt || (args.due && args.release)) {
    return report_course_error(env, ExitCode::usage,
                               "use one of: FOLDER --due DATE, FOLDER --release DATE, "
                               "N FOLDER [--salt FILE]");
  }
  const Course course = read_course(env);
  if (course.exit != ExitCode::ok) return course.exit;
  Staff staff(args, specs, env, course);
  if (args.release) return staff.release(args.places.front());
  if (!is_grading) return staff.make_course(args.places.front());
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
