#include "tools/backends/servers/guarded_assertions.hpp"

#include <algorithm>

#include "tools/backends/supervisor/command_callbacks.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

bool ignores_assertions(const sim::process::ExecutedProgram& program) {
  static const LogPattern option("^[^ ]+( -[WX] [^ ]+| -[^ cm]+)* -[bBEIPqsSu]*O"),
      variable("^PYTHONOPTIMIZE=0*[^0]");
  return program.name.starts_with("python") &&
         (option.match(joined(program.arguments, " ")) ||
          std::ranges::any_of(program.environment,
                              [](const std::string& each) { return !!variable.match(each); }));
}

}  // namespace

GuardedAssertions::GuardedAssertions(const RegressionGuard& guards)
    : missing_(std::from_range, guards.assertions) {
  static const LogPattern statement("(^|: *)assert[ (]"), file("^([^ :]+\\.py):");
  if (!guards.site_source.empty() && statement.match(last_line(guards.site_source.front())))
    python_file_ = file.match(guards.site).value_or("");
}

void GuardedAssertions::observe(const sim::process::Host& host, sim::process::Command& command) {
  const auto on_output = [this](std::string_view bytes, int) {
    if (const std::string text = failed_assertion(bytes); !text.empty()) failed_.insert(text);
  };
  prepend(command.on_output, [on_output](int, std::string_view bytes) { on_output(bytes, 0); });
  prepend(command.on_redirected_output, on_output);
  if (missing_.empty() && python_file_.empty()) return;
  prepend(command.on_program_start, [this, &host](const auto& program, int process, int) {
    for (const sim::process::Executable& each : host.executables()) search(host, each.binary);
    optimized_.erase({&host, process});
    if (ignores_assertions(program)) optimized_.emplace(&host, process);
  });
  prepend(command.on_file_read, [this, &host](const std::string& path, int process) {
    if (path.ends_with(".so") || path.contains(".so.")) search(host, path);
    is_optimized_away_ |=
        path.ends_with('/' + python_file_) && optimized_.contains({&host, process});
  });
}

// A file that is too large to read may have any assertion.
void GuardedAssertions::search(const sim::process::Host& host, const std::string& path) {
  if (missing_.empty() || !searched_.emplace(&host, path).second) return;
  const std::optional<std::string> code = host.read_file(path);
  std::erase_if(missing_,
                [&](const std::string& each) { return !code || code->contains(each + '\0'); });
}

void GuardedAssertions::add_warnings(std::vector<protocols::Warning>& warnings) const {
  if (is_optimized_away_) {
    warnings.push_back({kUnrunTestCode, "Python ignores the assertions of " + python_file_ +
                                            "; run it without -O and PYTHONOPTIMIZE"});
  }
  for (const std::string& each : missing_) {
    warnings.push_back(
        {kUnrunTestCode, "no program has the assertion `" + each +
                             "`; build without NDEBUG. If the fix has rewritten it, or lets the "
                             "optimizer remove it, update guards.assertions"});
  }
}

}  // namespace ordeal::tools
