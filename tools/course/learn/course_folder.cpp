#include "tools/course/learn/course_folder.hpp"

#include <fstream>
#include <random>
#include <sstream>

#include "tools/core/support/copied_folder.hpp"
#include "tools/core/support/utc_text.hpp"
#include "tools/course/learn/submission.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kHandouts = "handouts/";
constexpr const char* kHeldHandouts = "staff/held/";
constexpr const char* kReleasesFile = "staff/releases.txt";

void add_handout_folder(FolderDraft& draft, const std::string& name, const Exercise& exercise,
                        const CourseContext& course_context) {
  FolderDraft handout(draft.file(name));
  add_handout(handout, exercise, course_context);
  if (const Result<bool> published = handout.try_publish(); !published.ok())
    draft.fail(published.error().message);
}

// Adds a handout to `parent` for each language that has starter code. Returns false if none has.
bool add_handouts(FolderDraft& draft, const std::string& parent, const Exercise& exercise,
                  CourseContext course_context) {
  if (!exercise.is_program()) {
    add_handout_folder(draft, parent + exercise.name(), exercise, course_context);
    return true;
  }
  bool has_starter = false;
  for (const CourseLanguage& language : course_languages()) {
    if (!fs::exists(language.starter_of(exercise))) continue;
    has_starter = true;
    course_context.language = language.name;
    add_handout_folder(draft, parent + exercise.name() + '/' + language.name, exercise,
                       course_context);
  }
  return has_starter;
}

std::string random_text() {
  std::random_device random;
  std::string text;
  for (int i = 0; i < 8; ++i) text += std::to_string(random());
  return text + '\n';
}

// The folder is made private first, so that the salt is never readable by other users.
void add_salt(FolderDraft& draft) {
  std::error_code error;
  fs::create_directory(draft.file("staff"), error);
  if (!error) fs::permissions(draft.file("staff"), fs::perms::owner_all, error);
  if (!error) draft.write("staff/salt", random_text());
  const fs::perms read_write = fs::perms::owner_read | fs::perms::owner_write;
  if (!error) fs::permissions(draft.file("staff/salt"), read_write, error);
  if (error) draft.fail("cannot make staff/salt private: " + error.message());
}

}  // namespace

std::optional<std::chrono::sys_days> read_date(const std::string& text) {
  std::tm parts{};
  if (::strptime(text.c_str(), "%Y-%m-%d", &parts) == nullptr) return std::nullopt;
  const std::chrono::sys_seconds time{std::chrono::seconds(::timegm(&parts))};
  if (utc_text(time) != text) return std::nullopt;  // timegm() accepts February 30.
  return std::chrono::floor<std::chrono::days>(time);
}

std::vector<int> add_course(FolderDraft& draft, const Course& course, std::chrono::sys_days due,
                            const CourseContext& course_context) {
  const auto due_date = [&](const Exercise& each) {
    return due + std::chrono::weeks(each.week - 1);
  };
  add_salt(draft);
  std::string table = "| | exercise | points | due | start with |\n|---|---|---|---|---|\n";
  std::string releases = "# The dates from which `sim teach --release` publishes held handouts.\n";
  std::vector<int> without_starter;
  for (const Exercise& exercise : course.exercises) {
    const std::string number = std::to_string(exercise.number());
    table += "| " + number + " | " + exercise.title + " | " + std::to_string(exercise.points()) +
             " | " + utc_text(due_date(exercise)) + " | `" + sim_command("learn " + number) +
             "` |\n";
    const Exercise* earlier = exercise.continues != 0 ? course.find(exercise.continues) : nullptr;
    if (!add_handouts(draft, earlier ? kHeldHandouts : kHandouts, exercise, course_context)) {
      without_starter.push_back(exercise.number());
    } else if (earlier != nullptr) {
      releases +=
          utc_text(due_date(*earlier) + std::chrono::days(1)) + ' ' + exercise.name() + '\n';
    }
  }
  write_into(draft, "README.md", "# Distributed systems, by simulation\n\n" + table);
  write_into(draft, kReleasesFile, releases);
  return without_starter;
}

Status release_handouts(const fs::path& folder, std::chrono::sys_days today,
                        std::vector<HeldHandout>& handouts) {
  const std::string file = folder / kReleasesFile;
  std::ifstream schedule(file);
  if (!schedule) {
    return Error{ExitCode::not_found,
                 "there is no " + file + "; create the course with --due first"};
  }
  int line_number = 0;
  for (std::string line; std::getline(schedule, line);) {
    ++line_number;
    std::string date, name;
    if (!(std::istringstream(line) >> date) || date.starts_with('#')) continue;
    std::istringstream(line) >> date >> name;
    const auto day = read_date(date);
    const fs::path held = folder / kHeldHandouts / name, released = folder / kHandouts / name;
    if (!day || name.empty() || !(fs::exists(held) || fs::exists(released))) {
      return Error{ExitCode::invalid_file,
                   file + ':' + std::to_string(line_number) + ": expected a date and a folder of " +
                       kHeldHandouts + ", such as \"2027-03-02 08_raft_log\""};
    }
    if (!fs::exists(held)) continue;
    std::error_code error;
    if (*day <= today) fs::rename(held, released, error);
    if (error) {
      return Error{ExitCode::output_lost,
                   "cannot create " + released.string() + ": " + error.message()};
    }
    handouts.push_back({name, date, *day <= today});
  }
  return {};
}

}  // namespace ordeal::tools
