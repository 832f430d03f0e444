#include "tools/backends/servers/runner_plugins.hpp"

#include <algorithm>
#include <filesystem>
#include <span>

#include "tools/backends/servers/runner_plugins_text.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Node.js takes NODE_OPTIONS from the files of `--env-file` only if the environment lacks it.
std::string node_options_in_files(const std::vector<std::string>& arguments,
                                  const FileReader& read_file) {
  static const LogPattern option("^--env-file(-if-exists)?(=(.*))?$"),
      setting("^ *(export +)?NODE_OPTIONS *= *(\"([^\"]*)|'([^']*)|([^\"' #\r][^#\r]*))");
  std::string options;
  for (std::size_t i = 1; i < arguments.size(); ++i) {
    const std::vector<std::string> parts = option.groups(arguments[i]);
    if (parts.empty() || (parts[2].empty() && i + 1 == arguments.size())) continue;
    const auto text = read_file(parts[2].empty() ? arguments[i + 1] : parts[3]);
    for (const std::string& line : split_at(text.value_or(""), '\n')) {
      if (const auto value = setting.groups(line); !value.empty())
        options = value[3] + value[4] + value[5];
    }
  }
  return options;
}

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
  // Returns the value that the interpreter uses if the environment lacks `variable`. May be null.
  std::string (*default_value)(const std::vector<std::string>& arguments,
                               const FileReader&) = nullptr;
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
       LogPattern(" --((experimental-)?(permission|policy)|frozen-intrinsics|build-snapshot)[ =]"),
       node_options_in_files}};
  return plugins;
}

}  // namespace

FileReader file_reader_of(sim::process::Host& host, int process) {
  return [&host, process](const std::string& path) {
    const auto running = host.find_process(process);
    return host.read_file(std::filesystem::path(running ? running->folder : ".") / path);
  };
}

std::vector<std::string> load_runner_plugin(sim::process::Host& host,
                                            const sim::process::ExecutedProgram& program,
                                            int process) {
  const auto plugin = std::ranges::find_if(runner_plugins(), [&](const RunnerPlugin& each) {
    return each.interpreter.match(program.name).has_value();
  });
  if (plugin == runner_plugins().end()) return {};
  const FileReader read_file = file_reader_of(host, process);
  const std::string start = plugin->variable + '=';
  std::string own =
      plugin->default_value != nullptr ? plugin->default_value(program.arguments, read_file) : "";
  for (const std::string& each : program.environment) {
    if (each.starts_with(start)) own = each.substr(start.size());
  }
  if (plugin->obstacle.match(' ' + joined(program.arguments, " ") + ' ' + own + ' ')) return {};
  if (!host.read_file(sim::process::kChannelFile)) host.write_file(sim::process::kChannelFile, "");
  if (!host.read_file(plugin->path)) host.write_file(plugin->path, std::string(plugin->source));
  return {start + plugin->value + (own.empty() ? "" : plugin->separator + own)};
}

}  // namespace ordeal::tools
