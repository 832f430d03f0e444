#include "tools/core/support/forked_task.hpp"

#include <doctest/doctest.h>
#include <unistd.h>

#include <csignal>
#include <stdexcept>

namespace ordeal::tools {
namespace {

TEST_CASE("a forked task exits with the result of its function, or with 70 after an exception") {
  CHECK(ForkedTask([] { return 5; }).wait().exit_code == 5);
  CHECK(ForkedTask([]() -> int { throw std::runtime_error("no"); }).wait().exit_code == 70);
}

TEST_CASE("a forked task reports its signal, and does not outlive its owner") {
  ForkedTask task(&::pause);
  REQUIRE(task.is_started());
  CHECK(!task.poll().has_value());
  task.kill(SIGKILL);
  CHECK(task.wait().signal == SIGKILL);

  const pid_t abandoned = ForkedTask(&::pause).pid();
  CHECK(::kill(abandoned, 0) != 0);
}

}  // namespace
}  // namespace ordeal::tools
