
#include "tools/app/check_files.hpp"
#include "tools/app/check_picture.hpp"
#include "tools/app/flag_effects.hpp"
#include "tools/app/referenced_run.hpp"
#include "tools/app/run_session.hpp"
#include "tools/cli/check_flags.hpp"
#include "tools/cli/check_session.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/usage.hpp"
#include "tools/support/shell_word.hpp"

namespace ordeal::tools {
namespace {

// Replaces run references in `words.files`, such as "@last", with the paths of their history files.
// If a reference has no saved run, prints an error, sets `exit` and returns false.
bool name_histories(CheckArgs& words, const ProtocolSpecs& specs, Environment& env,
                    ExitCode& exit) {
  exit = ExitCode::not_found;
  for (std::string& word : words.files) {
    const auto named = named_file(word, runs_folder(words.runs_dir, env), "history.jsonl", env);
    if (!named) return false;
    if (!named->seed) {
      word = named->file;
      continue;
    }
    const auto run = referenced_run(word, words.runs_dir, words.color.value_or("auto"), specs, env,
                                    exit);  // the reference is FILE@SEED
    if (!run) return false;
    if (!run->stored) {
      const std::string command =
          as_typed("run " + shell_word(named->file) + " --seed " + std::to_string(run->seed));
      const Style style = style_for(env, "auto", env.err_is_terminal);
      env.err << listed_line(style.painted(Tint::bad, "error[RUN001]:") + ' ',
                             "no run of " + word + " is kept; " + command + " creates one");
      exit = ExitCode::not_found;
      return false;
    }
    word = run->stored->history_file().string();
  }
  return true;
}

}  // namespace

ExitCode cmd_check(const Args& arguments, const ProtocolSpecs& specs, Environment& env) {
  CheckArgs words;
  CommandLine line = check_command_line(words);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  const Style style = style_for(env, "auto", env.err_is_terminal);
  CheckRequest request;
  if (const auto error = read_check_words(words, request)) {
    return report_usage_error(*error, line.usage(), style, env);
  }
  if (!name_histories(words, specs, env, exit)) return exit;
  const std::vector<CheckInput> inputs = check_inputs(words.files, request.format);
  const bool many = inputs.size() != 1 || inputs.front().is_found;
  if (words.picture) {
    if (const auto error = check_picture_words(*words.picture, inputs, many)) {
      return report_usage_error(*error, line.usage(), style, env);
    }
    request.picture = true;
  }
  if (words.border || !many) request.border.emplace();
  if (words.border) request.border = checkers::kWholeBorder;
  CheckSession session(words, many, env);
  FlagEffects effects;
  for (const CheckInput& input : inputs) {
    const CheckedFile file = check_file(input, request, env);
    effects.add_file(file);
    if (const auto error = many ? std::nullopt : effects.error(request)) {
      return report_usage_error(*error, line.usage(), style, env);
    }
    session.show(file);
    if (words.picture) session.draw(file, *words.picture);
  }
  exit = session.finish();
  // Of many files, only the last one settles whether a flag had an effect.
  const auto error = effects.error(request);
  if (!error) return exit;
  const ExitCode usage = report_usage_error(*error, line.usage(), style, env);
  return exit == ExitCode::violation ? exit : usage;
}

std::string check_help() {
  CheckArgs words;
  return check_command_line(words).help();
}

}  // namespace ordeal::tools
