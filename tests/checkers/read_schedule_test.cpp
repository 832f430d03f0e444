// Tests schedules in the notation of textbooks and papers against their published verdicts.

#include <doctest/doctest.h>

#include <string>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/read_text.hpp"

namespace ordeal::checkers::testing::read_schedule_test {
namespace {

Verdict verdict_at(const HistoryFile& file, const char* level) {
  CheckOptions options;
  options.semantics = file.semantics;
  return find_checker(level)->check(*file.history, options).verdict;
}

}  // namespace

TEST_CASE("schedule: each transaction lasts from its first step to its end") {
  const std::string text = "w1[x=10] r2[x=10]\n c2 a1 r1[y=ab] c1 w3[x=5]\n";
  CHECK(read_text(text).format == "schedule");
  CHECK(operations_read(text) ==
        "c1 txn [[\"w\" \"x\" 10]] !\n"
        "c2 txn [[\"r\" \"x\" nil]] = [[\"r\" \"x\" 10]]\n"
        "c1 txn [[\"r\" \"y\" nil]] = [[\"r\" \"y\" \"ab\"]]\n"
        "c3 txn [[\"w\" \"x\" 5]] ?\n");
}

// Histories H1, H2, H4 and H5 from Berenson, Bernstein, Gray, Melton, O'Neil and O'Neil 1995, "A
// Critique of ANSI SQL Isolation Levels". The initial value of x and y is 50, which only the reads
// reveal.
TEST_CASE("schedule: verdicts match A Critique of ANSI SQL Isolation Levels") {
  struct Schedule {
    const char* text;
    bool is_committed;
    bool has_snapshots;
  };
  const Schedule schedules[] = {
      {"r1[x=50]w1[x=10]r2[x=10]r2[y=50]c2 r1[y=50]w1[y=90]c1\n", true, false},
      {"r1[x=50]r2[x=50]w2[x=10]r2[y=50]w2[y=90]c2r1[y=90]c1\n", true, false},
      {"r1[x=100]r2[x=100]w2[x=120]c2w1[x=130]c1\n", true, false},
      {"r1[x=50]r1[y=50]r2[x=50]r2[y=50]w1[y=-40]w2[x=-40]c1c2\n", true, true},
      {"w1[x=1] r2[x=1] a1 c2\n", false, false},
  };
  for (const Schedule& schedule : schedules) {
    CAPTURE(schedule.text);
    const HistoryFile file = read_text(schedule.text);
    REQUIRE_MESSAGE(file.history, file.error.text());
    CHECK((verdict_at(file, "read-committed") == Verdict::valid) == schedule.is_committed);
    CHECK((verdict_at(file, "snapshot-isolation") == Verdict::valid) == schedule.has_snapshots);
    CHECK(verdict_at(file, "serializable") == Verdict::invalid);
  }
}

TEST_CASE("schedule: errors have a position") {
  const auto error = [](const std::string& text) { return error_read(text, "schedule"); };
  CHECK(error("r1[x=5] @x1[y=3]\n") == "expected a step such as r1[x=50], w1[x=10], c1 or a1");
  CHECK(error("r1[x=5] @c\n") == "expected a step such as r1[x=50], w1[x=10], c1 or a1");
  CHECK(error("r1@(x)\n") == "expected [KEY=VALUE]");
  CHECK(error("r1@[x]\n") == "expected [KEY=VALUE]");
  CHECK(error("r1[x=5] c1@") ==
        "the last line has no newline: the file was perhaps cut off (if the line is complete, add "
        "a newline)");
}

}  // namespace ordeal::checkers::testing::read_schedule_test
