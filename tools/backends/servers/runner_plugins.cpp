#include "tools/backends/servers/runner_plugins.hpp"

#include <algorithm>
#include <span>

#include "tools/backends/servers/runner_plugins_text.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct RunnerPlugin {
  LogPattern interpreter;  // Matches the file name of the program.
  std::string_view source;
  // Runners, and Ordeal, omit the stack frames of files with such a path.
  std::string path;
  std::string variable;
  std::string value;  // It precedes the program's own value.
  char separator;
  // Matches the options with which the interpreter would not run the plugin, or would fail.
  LogPattern obstacle;
};

std::span<const RunnerPlugin> runner_plugins() {
  static const std::string python = "/dev/.plugins/lib/python",
                           ruby = "/dev/.plugins/lib/ruby/ordeal.rb",
                           node = "/dev/.plugins/node_modules/ordeal.cjs";
  static const RunnerPlugin plugins[] = {
      {LogPattern("^(python|pypy)[0-9.]*[dtm]?$"), kPythonPlugin, python + "/sitecustomize.py",
       "PYTHONPATH", python, ':',
       LogPattern("^ [^ ]+( -[bBOqsuvP]*([WX] ?[^ ]+)?)* -[bBOqsuvP]*[EIS]")},
      {LogPattern("^ruby[0-9.]*$"), kRubyPlugin, ruby, "RUBYOPT", "-r" + ruby, ' ',
       LogPattern("^ [^ ]+( -[CIr] [^ ]+| -[^ ]+)* --disable[-= ]([^ ]+,)?(rubyopt|all)[ ,]")},
      {LogPattern("^node(js)?$"), kNodePlugin, node, "NODE_OPTIONS", "--require " + node, ' ',
       LogPattern(
           " --((experimental-)?(permission|policy)|frozen-intrinsics|build-snapshot)[ =]")}};
  return plugins;
}

// Node.js takes NODE_OPTIONS from a file of `--env-file` only if the environment lacks it.
bool may_read_node_options(sim::process::Host& host, const std::string& line) {
  static const LogPattern option(" --env-file(-if-exists)?[= ]([^ ]+)(.*)");
  const std::vector<std::string> parts = option.groups(line);
  if (parts.empty()) return false;
  const std::optional<std::string> text = host.read_file(parts[2]);
  return (text ? text->find("NODE_OPTIONS") != text->npos : parts[1].empty()) ||
         may_read_node_options(host, parts[3]);
}

}  // namespace

std::vector<std::string> load_runner_plugin(sim::process::Host& host,
                                            const sim::process::ExecutedProgram& program) {
  const auto plugin = std::ranges::find_if(runner_plugins(), [&](const RunnerPlugin& each) {
    return each.interpreter.match(program.name).has_value();
  });
  if (plugin == runner_plugins().end()) return {};
  const std::string start = plugin->variable + '=';
  std::string own;
  for (const std::string& each : program.environment) {
    if (each.starts_with(start)) own = each.substr(start.size());
  }
  const std::string line = ' ' + joined(program.arguments, " ") + ' ' + own + ' ';
  if (plugin->obstacle.match(line) || (own.empty() && may_read_node_options(host, line))) return {};
  if (!host.read_file(sim::process::kChannelFile)) host.write_file(sim::process::kChannelFile, "");
  if (!host.read_file(plugin->path)) host.write_file(plugin->path, std::string(plugin->source));
  return {start + plugin->value + (own.empty() ? "" : plugin->separator + own)};
}

}  // namespace ordeal::tools
