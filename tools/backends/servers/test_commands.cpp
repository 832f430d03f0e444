#include "tools/backends/servers/test_commands.hpp"

#include <algorithm>

#include "tools/backends/containers/variables.hpp"
#include "tools/backends/servers/test_reports.hpp"
#include "tools/core/run/node_errors.hpp"
#include "tools/core/run/test_names.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using TestKind = TestCommand::Kind;
using Templates = std::map<std::string, std::vector<TestCommand>>;  // By folder.

constexpr std::pair<std::string_view, TestKind> kCommandPrefixes[] = {
    {"first_", TestKind::first},
    {"singleton_driver_", TestKind::once},
    {"anytime_", TestKind::repeated},
    {"parallel_driver_", TestKind::parallel_driver},
    {"serial_driver_", TestKind::serial_driver},
    {"eventually_", TestKind::eventually},
    {"finally_", TestKind::finally}};

void fail_template(sim::Node& node, const std::string& title) {
  const std::string prefixes =
      joined(kCommandPrefixes, ", ", [](auto& each) { return each.first; });
  node.kernel().fail(sim::FailureKind::program,
                     node_error_text(NodeError::cannot_start, title,
                                     {"A command is an executable file whose name begins with one "
                                      "of " +
                                          prefixes + '.',
                                      "The names of other executable files begin with helper_."},
                                     {}));
}

// Adds the commands of `folder`, or else those of its subfolders.
void find_commands(sim::Node& node, const std::string& folder, bool may_descend,
                   Templates& templates) {
  std::vector<sim::process::ListedFile> files = sim::process::Host::of(node)->list_folder(folder);
  std::erase_if(files, [](const auto& file) { return file.name.starts_with("helper_"); });
  for (const auto& [name, is_folder, is_executable] : files) {
    const auto* prefix = std::ranges::find_if(kCommandPrefixes, [&name = name](const auto& each) {
      return name.starts_with(each.first);
    });
    const bool has_prefix = prefix != std::end(kCommandPrefixes);
    const std::string path = folder + '/' + name;
    if (is_folder) continue;
    if (has_prefix != is_executable) {
      fail_template(node, path + " on " + node.name() +
                              (has_prefix ? " is not executable" : " has no known prefix"));
    } else if (has_prefix) {
      templates[folder].push_back({prefix->second, &node, {escape_placeholders(path)}, name, true});
    }
  }
  for (const sim::process::ListedFile& file : files) {
    if (file.is_folder && may_descend && !templates.contains(folder))
      find_commands(node, folder + '/' + file.name, false, templates);
  }
}

// Keeps one of the commands of `kind`.
void keep_one(sim::Node& runner, TestKind kind, std::vector<TestCommand>& commands) {
  const auto count = std::ranges::count(commands, kind, &TestCommand::kind);
  if (count < 2) return;
  const std::uint64_t kept = runner.draw_below("test_command", static_cast<std::uint64_t>(count));
  std::uint64_t index = 0;
  std::erase_if(commands, [&](auto& each) { return each.kind == kind && index++ != kept; });
}

// A singleton driver is the only driver of its run.
void choose_drivers(sim::Node& runner, std::vector<TestCommand>& commands) {
  const auto is_singleton = [](const TestCommand& each) { return each.kind == TestKind::once; };
  const auto is_other = [](const TestCommand& each) {
    return each.kind == TestKind::parallel_driver || each.kind == TestKind::serial_driver;
  };
  if (std::ranges::none_of(commands, is_singleton) || std::ranges::none_of(commands, is_other))
    return;
  std::erase_if(commands, runner.draw_below("test_singleton", 2) == 0 ? +is_singleton : +is_other);
}

}  // namespace

std::vector<TestCommand> listed_commands(const TestPlan& plan, sim::Node* runner) {
  std::vector<TestCommand> commands;
  for (const auto& [kind, lines] : {std::pair(TestKind::first, &plan.first),
                                    {TestKind::once, &plan.once},
                                    {TestKind::repeated, &plan.parallel},
                                    {TestKind::finally, &plan.finally}}) {
    for (const Arguments& line : *lines)
      commands.push_back({kind, runner, line, test_command_name(line, commands.size())});
  }
  return commands;
}

// The user's own options come later, and so take precedence.
void prepend_options(const std::string& name, const std::string& options,
                     sim::process::Command& command) {
  for (std::string& variable : command.environment) {
    if (variable.starts_with(name + '='))
      return void(variable.insert(name.size() + 1, options + ' '));
  }
  command.environment.push_back(name + '=' + options);
}

void request_test_report(sim::process::Command& command, std::size_t number,
                         const FileReader& read_file) {
  const std::string line = '/' + joined(command.arguments, "\n") + '\n';
  const auto has = [&](const char* part) { return line.contains(part); };
  if ((has("/pytest\n") || has("\npytest\n")) && !has("junit"))
    prepend_options("PYTEST_ADDOPTS",
                    std::string("--junitxml=") + kPytestReports + std::to_string(number) + ".xml",
                    command);
  if (has("/go\ntest\n")) prepend_options("GOFLAGS", "-v -count=1", command);
  if (const std::string& program = command.arguments.front();
      program.ends_with(".test") && !has("-test.v") &&
      read_file(program).value_or("").find("test.paniconexit0") != std::string::npos)
    command.arguments.insert(command.arguments.begin() + 1, "-test.v");
  const auto is_gtest_output = [](auto& variable) { return variable.starts_with("GTEST_OUTPUT="); };
  if (std::ranges::none_of(command.environment, is_gtest_output))  // Each process adds a file.
    command.environment.push_back(std::string("GTEST_OUTPUT=xml:") + kGoogleTestReports +
                                  std::to_string(number) + '/');
}

std::vector<TestCommand> draw_template(const TestPlan& plan, sim::Node& runner) {
  std::string folder = plan.template_folder;
  if (folder.size() > 1 && folder.ends_with('/')) folder.pop_back();
  Templates templates;
  if (!folder.starts_with('/')) {
    find_commands(runner, kProjectFolder + ('/' + folder), true, templates);
  }
  for (std::uint32_t id = 0; folder.starts_with('/') && id <= runner.id().value; ++id) {
    find_commands(runner.world().node({id}), folder, true, templates);
  }
  if (templates.empty()) {
    fail_template(runner, "the test template " + folder + " has no commands");
    return {};
  }
  const std::uint64_t index = runner.draw_below("test_template", templates.size());
  std::vector<TestCommand> commands =
      std::next(templates.begin(), static_cast<std::ptrdiff_t>(index))->second;
  choose_drivers(runner, commands);
  for (const TestKind kind :
       {TestKind::first, TestKind::once, TestKind::eventually, TestKind::finally})
    keep_one(runner, kind, commands);
  return commands;
}

}  // namespace ordeal::tools
