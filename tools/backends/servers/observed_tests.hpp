#pragma once
// Decides from the events of the runners' plugins whether the test of a regression has passed.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "tools/backends/servers/runner_events.hpp"
#include "tools/backends/servers/test_output.hpp"

namespace ordeal::tools {

class ObservedTests {
 public:
  /// `key` is the key_of_test() of the guarded failure. `events` must outlive this object.
  ObservedTests(const std::vector<RunnerEvent>& events, const protocols::ViolationKey& key,
                TestCounter declared);

  /// Returns true if every test with the key has passed, or a test that depends on the fixture with
  /// that key. Returns nullopt if no event concerns such a test. `output` is that of the command.
  std::optional<bool> has_passed(const TestOutput& output) const;
  /// Like TestOutput::count_namesakes(), but returns 0 if no event has the key.
  std::size_t count_namesakes() const;
  /// Returns the files of the tests with the key that have had this `result`, if they are known.
  std::vector<std::string> files_of(ReportedTest::Result result) const;

 private:
  static bool depends_on_fixture(const RunnerEvent& event, const TestScope& dependents);

  const std::vector<RunnerEvent>& events_;
  TestScope own_;
  TestCounter declared_;
};

}  // namespace ordeal::tools
