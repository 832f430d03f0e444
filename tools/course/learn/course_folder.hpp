#pragma once
// Generates and maintains the directory for one term of the course: handouts, points and due dates,
// and a salt for the grading seeds.

#include <chrono>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/support/result.hpp"
#include "tools/course/learn/course.hpp"
#include "tools/course/learn/kinds.hpp"

namespace ordeal::tools {

/// Parses a date such as "2027-01-18". Returns nullopt if it is malformed or does not exist.
std::optional<std::chrono::sys_days> read_date(const std::string& text);

/// Adds these to `draft`: README.md with points and due dates, handouts/ without solutions, and a
/// newly generated staff/salt. `due` is the due date of the first week.
///
/// The handout of an exercise that continues another one goes to staff/held/ instead, and
/// staff/releases.txt schedules it for the day after the earlier exercise is due. An exercise whose
/// starter code is not installed gets no handout; the numbers of those exercises are returned.
std::vector<int> add_course(FolderDraft& draft, const Course& course, std::chrono::sys_days due,
                            const CourseContext& course_context);

/// A handout that was held when release_handouts() began.
struct HeldHandout {
  std::string name;
  std::string date;  ///< of its release
  bool is_released = false;
};

/// Moves the held handouts of the course in `folder` whose release date is at most `today` to
/// handouts/. Appends each handout that was held to `handouts`, even if a later one fails.
Status release_handouts(const std::filesystem::path& folder, std::chrono::sys_days today,
                        std::vector<HeldHandout>& handouts);

}  // namespace ordeal::tools
