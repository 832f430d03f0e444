#pragma once
// Generates the directory for one term of the course: handouts, points and due dates, and a salt
// for the grading seeds.

#include <chrono>
#include <string>
#include <vector>

#include "tools/learn/kinds.hpp"

namespace ordeal::tools {

/// Adds these to `draft`: README.md with points and due dates, handouts/ without solutions, and a
/// newly generated staff/salt. `due` is the due date of the first week.
void add_course(FolderDraft& draft, const std::vector<Exercise>& exercises,
                std::chrono::sys_days due, const CourseContext& course_context);

}  // namespace ordeal::tools
