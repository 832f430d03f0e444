#include <algorithm>
#include <atomic>
#include <ctime>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <set>
#include <thread>

#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/modules.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/text.hpp"
#include "tools/course/learn/class_report.hpp"
#include "tools/course/learn/course_folder.hpp"
#include "tools/course/learn/grader.hpp"
#include "tools/course/learn/orphan_reaper.hpp"
#include "tools/course/learn/shell.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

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
                             int jobs, FolderDraft& draft, Environment& env) {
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
    for (int i = 0; i < jobs; ++i) workers.emplace_back(work);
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
  Staff(const Invocation& call, const Course& course)
      : call_(call), env_(call.env), course_(course) {}

  Result<ExitCode> make_course(const fs::path& place) {
    const auto due = read_date(call_.value(flag::kDue).value_or(""));
    if (!due) return Error{ExitCode::usage, "--due takes the first due date, such as 2027-01-18"};
    FolderDraft draft(place);
    const std::vector<int> without_handout = add_course(draft, course_, *due, {call_.specs, env_});
    const std::string numbers =
        joined(without_handout, ", ", [](int number) { return std::to_string(number); });
    ORDEAL_TRY(draft.publish());
    if (!numbers.empty()) warn_of_missing_package("there are no handouts for exercises " + numbers);
    const std::size_t count = course_.exercises.size();
    return print(
        "made " + place.string() + "/: " + std::to_string(count) +
            " exercises; distribute handouts/, and keep staff/ private\n",
        "sim-course",
        {{"folder", place.string()}, {"exercises", count}, {"without_handout", without_handout}});
  }

  Result<ExitCode> release(const fs::path& place) {
    const std::string date = *call_.value(flag::kRelease);
    const auto day = date == "today" ? local_date() : read_date(date);
    if (!day)
      return Error{ExitCode::usage, "--release takes `today` or a date, such as 2027-03-02"};
    std::vector<HeldHandout> handouts;
    const Status released = release_handouts(place, *day, handouts);
    std::string text;
    Json list = Json::array();
    for (const HeldHandout& held : handouts) {
      text +=
          held.name + (held.is_released ? " is released" : " is held until " + held.date) + '\n';
      list.push_back({{"name", held.name}, {"date", held.date}, {"released", held.is_released}});
    }
    print(text, "sim-release", {{"handouts", list}});
    ORDEAL_TRY(released);
    return ExitCode::ok;
  }

  Result<ExitCode> grade(const Exercise& exercise, fs::path handed_in, int jobs) {
    const std::vector<fs::path> folders = submissions_in(handed_in);
    if (folders.empty()) {
      return Error{ExitCode::not_found, "there are no folders in " + handed_in.string()};
    }
    if (salt_) ORDEAL_TRY(check_salt(*salt_));
    if (!course_.has_solutions()) warn_of_missing_package("the report suggests no likely mistakes");
    if (!handed_in.has_filename()) handed_in = handed_in.parent_path();
    return grade(exercise, folders, handed_in.string() + "-grades", jobs);
  }

 private:
  Result<ExitCode> grade(const Exercise& exercise, const std::vector<fs::path>& folders,
                         const fs::path& place, int jobs) {
    std::string command = "timeout --kill-after=5 1800 prlimit --as=8589934592 " +
                          shell_quote(own_program().string()) + " learn " +
                          std::to_string(exercise.number()) + " --grade gradescope ";
    if (salt_) command += "--salt " + shell_quote(fs::absolute(*salt_).string()) + ' ';
    FolderDraft draft(place);
    std::vector<Grade> grades = grade_all(folders, command + "--folder ", jobs, draft, env_);
    for (std::size_t i = 0; i < folders.size(); ++i) {
      grades[i].problem = submission_problem(exercise, folders[i]).value_or(grades[i].problem);
    }
    const std::string report = class_report(exercise, grades);
    draft.write("grades.csv", grade_table(exercise, grades));
    draft.write("report.txt", report);
    ORDEAL_TRY(draft.replace());
    Json list = Json::array();
    for (const Grade& each : grades) {
      list.push_back({{"name", each.name}, {"points", each.points}, {"failed", each.failed}});
      if (!each.problem.empty()) list.back()["problem"] = each.problem;
    }
    return print(report + "\nSee " + place.string() + "/grades.csv\n", "sim-grades",
                 {{"exercise", exercise.number()},
                  {"max_points", exercise.points()},
                  {"folder", place.string()},
                  {"grades", list}});
  }

  // Prints `text`, or with --json, the document of this `format` and these `members`.
  ExitCode print(const std::string& text, const std::string& format, const Json& members) {
    env_.out << (call_.has(flag::kJson) ? json_document(format, members) : text);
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

  const Invocation& call_;
  const std::optional<std::string> salt_ = call_.value(flag::kSalt);
  Environment& env_;
  const Course& course_;
};

}  // namespace

Result<ExitCode> cmd_teach(const Invocation& call) {
  const Args& positionals = call.positionals;
  const bool is_grading = positionals.size() == 2;
  const bool has_due = call.has(flag::kDue), has_release = call.has(flag::kRelease);
  const bool has_grading_flag = call.has(flag::kSalt) || call.has(flag::kJobs);
  if (is_grading ? has_due || has_release : has_grading_flag || (has_due && has_release)) {
    return Error{ExitCode::usage,
                 "use one of: FOLDER --due DATE, FOLDER --release DATE, "
                 "N FOLDER [--salt FILE] [-j N]"};
  }
  const Course course = ORDEAL_TRY(read_course(call.env));
  Staff staff(call, course);
  if (has_release) return staff.release(positionals.front());
  if (!is_grading) return staff.make_course(positionals.front());
  const Exercise* exercise = ORDEAL_TRY(course.get(positionals.front()));
  RunFlags flags;
  ORDEAL_TRY(read_jobs(call, flags));
  return staff.grade(*exercise, positionals.back(), flags.jobs);
}

}  // namespace ordeal::tools
