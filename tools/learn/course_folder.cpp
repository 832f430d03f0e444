#include "tools/learn/course_folder.hpp"

#include <random>

#include "tools/learn/submission.hpp"
#include "tools/support/copied_folder.hpp"

namespace ordeal::tools {
namespace {

std::string date_text(std::chrono::sys_days day) {
  const std::chrono::year_month_day date(day);
  const auto two = [](unsigned number) {
    return (number < 10 ? "0" : "") + std::to_string(number);
  };
  return std::to_string(static_cast<int>(date.year())) + '-' +
         two(static_cast<unsigned>(date.month())) + '-' + two(static_cast<unsigned>(date.day()));
}

void add_handout_folder(FolderDraft& draft, const std::string& name, const Exercise& exercise,
                        const CourseContext& course_context) {
  FolderDraft handout(draft.file("handouts/" + name));
  add_handout(handout, exercise, course_context);
  if (!handout.publish()) draft.fail(handout.error());
}

std::string random_text() {
  std::random_device random;
  std::string text;
  for (int i = 0; i < 8; ++i) text += std::to_string(random());
  return text + '\n';
}

// The folder is made private first, so that the salt is never readable by other users.
void add_salt(FolderDraft& draft) {
  namespace fs = std::filesystem;
  std::error_code error;
  fs::create_directory(draft.file("staff"), error);
  if (!error) fs::permissions(draft.file("staff"), fs::perms::owner_all, error);
  if (!error) draft.write("staff/salt", random_text());
  const fs::perms read_write = fs::perms::owner_read | fs::perms::owner_write;
  if (!error) fs::permissions(draft.file("staff/salt"), read_write, error);
  if (error) draft.fail("cannot make staff/salt private: " + error.message());
}

}  // namespace

void add_course(FolderDraft& draft, const std::vector<Exercise>& exercises,
                std::chrono::sys_days due, const CourseContext& course_context) {
  std::string table = "| | exercise | points | due | start with |\n|---|---|---|---|---|\n";
  for (const Exercise& exercise : exercises) {
    const std::string number = std::to_string(exercise.number());
    table += "| " + number + " | " + exercise.title + " | " + std::to_string(exercise.points()) +
             " | " + date_text(due + std::chrono::weeks(exercise.week - 1)) + " | `" +
             sim_command("learn " + number) + "` |\n";
    if (exercise.kind != "program") {
      add_handout_folder(draft, exercise.name(), exercise, course_context);
      continue;
    }
    for (const CourseLanguage& language : course_languages()) {
      CourseContext language_spec = course_context;
      language_spec.language = language.name;
      add_handout_folder(draft, exercise.name() + '/' + language_spec.language, exercise,
                         language_spec);
    }
  }
  write_into(draft, "README.md", "# Distributed systems, by simulation\n\n" + table);
  add_salt(draft);
}

}  // namespace ordeal::tools
