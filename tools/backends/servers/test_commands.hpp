#pragma once
// Lists the test commands of one run: those of the section `tests`, and those of a test template.
// docs/reference/applications.md has the rules of templates, which are those of Antithesis.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/process/host.hpp"
#include "sim/world.hpp"
#include "tools/backends/servers/deployment.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// The folder in which images keep their test templates.
inline constexpr const char* kImageTemplates = "/opt/antithesis/test/v1";

struct TestCommand {
  enum class Kind : std::uint8_t {
    first,     ///< Runs alone, before the faults.
    once,      ///< Runs once under faults.
    repeated,  ///< Runs again and again under faults, but never overlaps itself.
    /// Drivers are drawn at random under faults. A serial one does not overlap any other driver.
    parallel_driver,
    serial_driver,
    eventually,  ///< Runs after the faults, and after the other commands have been killed.
    finally,     ///< Runs after the faults, and after the other commands have ended.
  };

  Kind kind;
  sim::Node* node;
  Arguments arguments;
  std::string name;  ///< The name of its property.
  bool is_from_template = false;
};

/// Returns the commands that the scenario lists, in order. `runner` may be null.
std::vector<TestCommand> listed_commands(const TestPlan& plan, sim::Node* runner);

/// Adds `options` to the beginning of the environment variable `name`, which need not exist.
void prepend_options(const std::string& name, const std::string& options,
                     sim::process::Command& command);

/// Makes GoogleTest, and a direct call of pytest or `go test`, report the result of each test.
/// `number` distinguishes the commands that may run at the same time.
void request_test_report(sim::process::Command& command, std::size_t number,
                         const FileReader& read_file);

/// Returns the commands of the plan's template. If its folder holds several, or alternatives such
/// as two `first_` commands, the seed decides. Fails the run if there is no command, or a file that
/// is neither a command nor a helper. REQUIRES: the plan has a template, and all nodes are ready.
std::vector<TestCommand> draw_template(const TestPlan& plan, sim::Node& runner);

}  // namespace ordeal::tools
