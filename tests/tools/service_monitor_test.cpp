#include "tools/core/run/service_monitor.hpp"

#include <doctest/doctest.h>

namespace service_monitor_test {
namespace {

using namespace ordeal;
using namespace ordeal::tools;

TEST_CASE("a stuck key of a C++ protocol supplies its own probe") {
  const Scenario scenario;
  ServiceMonitor monitor(scenario);
  const auto write = [&](const std::string& key, const protocols::Outcome& outcome) {
    monitor.add({0, {protocols::Function::write, key}, outcome, {}, false, outcome.is_served()});
  };
  for (int i = 0; i < 3; ++i) write("stuck", protocols::Outcome::failed("locked"));
  write("next", protocols::Outcome::ok());
  monitor.suspect_unserved(true);
  REQUIRE(monitor.failed_request(0) != nullptr);
  CHECK(monitor.failed_request(0)->key == "stuck");

  write("stuck", protocols::Outcome::ok());
  CHECK(monitor.suspicion_count() == 0);
}

}  // namespace
}  // namespace service_monitor_test
