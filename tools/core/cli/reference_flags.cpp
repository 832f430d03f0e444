#include "tools/core/cli/reference_flags.hpp"

#include <filesystem>

#include "tools/core/cli/run_flags.hpp"
#include "tools/core/cli/usage.hpp"

namespace ordeal::tools {

namespace {

// Prints an error saying that `run` is nondeterministic and cannot be repeated.
void report_nondeterministic(const StoredRun& run, const Style& style, Environment& env) {
  const std::filesystem::path diagram = run.folder / kHtmlReportFile;
  const bool is_drawn = std::filesystem::exists(diagram);
  env.err << list_item_line(style.painted(Tint::bad, "error[RUN004]:") + ' ',
                            "this run is nondeterministic: its programs run in real time and would "
                            "behave differently if repeated. " +
                                (is_drawn ? diagram.string() + " shows it; " : "") +
                                sim_command("check ") + run.history_file().string() +
                                " checks it again");
}

}  // namespace

void add_reference(CommandLine& line, ReferenceArgs& args) {
  line.add_positionals("REF", args.references, 1, 1);
  line.add_no_exec();
  line.add({"--runs-dir", "DIR", "directory of saved runs; default: runs"}, args.runs_dir);
  line.add({"--color", "WHEN", "auto, always or never"}, args.color);
}

void add_search_flags(CommandLine& line, SearchArgs& args) {
  line.add({"-j,--jobs", "N", "number of worker processes; default: one per processor"}, args.jobs);
  line.add({"--progress", "HOW", "progress on stderr: auto, bar, plain, json or none"},
           args.progress);
  add_reference(line, args);
}

std::optional<UsageError> read_search_flags(const SearchArgs& args, const Environment& env,
                                            RunFlags& flags) {
  RunArgs run;
  run.jobs = args.jobs;
  run.progress = args.progress;
  auto read = read_run_flags(run, env);
  if (const auto* error = std::get_if<UsageError>(&read)) return *error;
  flags = std::get<RunFlags>(std::move(read));
  return std::nullopt;
}

std::optional<ReferencedRun> read_reference(
    CommandLine& line, const ReferenceArgs& args, const std::vector<std::string>& arguments,
    const protocols::ProtocolCatalog& specs, Environment& env, ExitCode& exit,
    const std::function<std::optional<UsageError>()>& validate_args) {
  if (!read_arguments(line, arguments, env, exit)) return std::nullopt;
  const std::string color = args.color.value_or("auto");
  auto error = check_color(color);
  if (!error && validate_args) error = validate_args();
  if (error) {
    exit =
        report_usage_error(*error, line.usage(), style_for(env, "auto", env.err_is_terminal), env);
    return std::nullopt;
  }
  std::optional<ReferencedRun> run =
      referenced_run(args.reference(), args.runs_dir, color, specs, env, exit);
  if (!run || !run->stored || !run->stored->is_nondeterministic) return run;
  report_nondeterministic(*run->stored, style_for(env, color, env.err_is_terminal), env);
  exit = ExitCode::invalid_file;
  return std::nullopt;
}

}  // namespace ordeal::tools
