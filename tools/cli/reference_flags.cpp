#include "tools/cli/reference_flags.hpp"

#include <filesystem>

#include "tools/cli/run_flags.hpp"
#include "tools/cli/usage.hpp"

namespace ordeal::tools {

namespace {

// Prints an error saying that `run` is nondeterministic and cannot be repeated.
void report_recorded(const StoredRun& run, const Style& style, Environment& env) {
  const std::filesystem::path picture = run.folder / kPictureFile;
  const bool is_drawn = std::filesystem::exists(picture);
  env.err << listed_line(style.painted(Tint::bad, "error[RUN004]:") + ' ',
                         "this run is nondeterministic: its programs run in real time and would "
                         "behave differently if repeated. " +
                             (is_drawn ? picture.string() + " shows it; " : "") +
                             as_typed("check ") + run.history_file().string() + " checks it again");
}

}  // namespace

void add_reference(CommandLine& line, ReferenceArgs& words) {
  line.add_positionals("REF", words.references, 1, 1);
  line.add_no_exec();
  line.add({"--runs-dir", "DIR", "directory of saved runs; default: runs"}, words.runs_dir);
  line.add({"--color", "WHEN", "auto, always or never"}, words.color);
}

std::optional<ReferencedRun> read_reference(
    CommandLine& line, const ReferenceArgs& words, const std::vector<std::string>& arguments,
    const std::vector<protocols::ProtocolSpec>& specs, Environment& env, ExitCode& exit,
    const std::function<std::optional<UsageError>()>& check_words) {
  if (!read_arguments(line, arguments, env, exit)) return std::nullopt;
  const std::string color = words.color.value_or("auto");
  auto error = check_color(color);
  if (!error && check_words) error = check_words();
  if (error) {
    exit =
        report_usage_error(*error, line.usage(), style_for(env, "auto", env.err_is_terminal), env);
    return std::nullopt;
  }
  std::optional<ReferencedRun> run =
      referenced_run(words.reference(), words.runs_dir, color, specs, env, exit);
  if (!run || !run->stored || !run->stored->is_recorded) return run;
  report_recorded(*run->stored, style_for(env, color, env.err_is_terminal), env);
  exit = ExitCode::invalid_file;
  return std::nullopt;
}

}  // namespace ordeal::tools
