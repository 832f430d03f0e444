#include "tools/core/cli/completion.hpp"

#include <filesystem>
#include <set>

#include "checkers/options/semantics.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/list_topics.hpp"
#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

// Collects the candidates that begin with a partly typed word.
class Completer {
 public:
  Completer(std::string prefix, const protocols::ProtocolCatalog& specs, const Environment& env)
      : prefix_(std::move(prefix)), specs_(specs), env_(env) {}

  void add(std::string_view candidate) {
    if (!candidate.starts_with(prefix_)) return;
    const std::size_t slash = candidate.find('/', prefix_.size());
    found_.emplace(slash == std::string_view::npos ? candidate : candidate.substr(0, slash + 1));
  }

  // See Flag::suggestions.
  void add_suggestions(std::string_view suggestions) {
    for (const std::string& word : words_of(suggestions)) {
      for (const std::string& candidate : expand(word)) add(candidate);
    }
  }

  void add_commands() {
    for (const Subcommand* command : commands()) add(command->name);
  }

  // `before` has the subcommand's name and its arguments before the partly typed word.
  void add_arguments(const Subcommand& command, const Args& before) {
    const std::vector<FlagUse> uses = flags_of(command);
    const FlagUse* awaiting_value = nullptr;
    Args positionals;
    for (const std::string& word : std::span(before).subspan(1)) {
      if (word == "--") return add_suggestions("<files>");
      if (word == "=") continue;  // Bash splits "--color=auto" into three words.
      if (awaiting_value == nullptr && !word.starts_with('-')) positionals.push_back(word);
      awaiting_value = awaiting_value == nullptr ? flag_with_value(word, uses) : nullptr;
    }
    if (awaiting_value != nullptr) return add_values(*awaiting_value);
    if (prefix_.starts_with('-')) {
      for (const FlagUse& use : uses) add(use.flag->name);
    } else if (command.positionals.suggestions == "<topics>" && !positionals.empty()) {
      add_suggestions('<' + positionals[0] + '>');
    } else if (positionals.size() < command.positionals.max_count) {
      add_suggestions(command.positionals.suggestions);
    }
  }

  Args found() const { return {found_.begin(), found_.end()}; }

 private:
  static const FlagUse* flag_with_value(const std::string& word, const std::vector<FlagUse>& uses) {
    for (const FlagUse& use : uses) {
      if (word.empty() || use.flag->value.empty()) continue;
      if (use.flag->name == word || use.flag->short_name == word) return &use;
    }
    return nullptr;
  }

  void add_values(const FlagUse& use) {
    add_suggestions(use.choices);
    add_suggestions(use.suggestions);
    for (const std::string_view word : checkers::switch_values(use.flag->name.substr(2))) add(word);
  }

  Args expand(const std::string& word) const {
    if (!word.starts_with('<')) return {word};
    if (word == "<files>") return files();
    if (word == "<topics>") return list_topics();
    return names_in_topic(word.substr(1, word.size() - 2), specs_, env_);
  }

  // Returns the paths in the folder of the partly typed word. Those of folders end in a slash.
  Args files() const {
    const std::string folder = prefix_.substr(0, prefix_.rfind('/') + 1);
    Args paths;
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator(folder + '.', ignored)) {
      const std::string name = entry.path().filename().string();
      if (name.starts_with('.') && prefix_ == folder) continue;
      paths.push_back(folder + name + (entry.is_directory(ignored) ? "/" : ""));
    }
    return paths;
  }

  std::string prefix_;
  const protocols::ProtocolCatalog& specs_;
  const Environment& env_;
  std::set<std::string> found_;
};

}  // namespace

Args completions(const Args& words, const protocols::ProtocolCatalog& specs,
                 const Environment& env) {
  if (words.empty()) return {};
  const Args before(words.begin(), words.end() - 1);
  Completer completer(words.back(), specs, env);
  if (before.empty()) {
    completer.add("help");
    completer.add_commands();
  } else if (before == Args{"help"}) {
    completer.add_commands();
    if (!words.back().empty()) completer.add_suggestions("<codes>");
  } else if (const Subcommand* command = find_command(before[0])) {
    completer.add_arguments(*command, before);
  }
  return completer.found();
}

Result<ExitCode> print_completion_script(const Invocation& call) {
  const std::string& shell = call.positionals[0];
  ORDEAL_TRY(check_choice("completion", shell, {"bash", "zsh"}));
  const std::filesystem::path script = find_shared(call.env, "completion." + shell);
  if (script.empty()) return Error{ExitCode::not_found, "the completion script is not installed"};
  call.env.out << read_file_or_empty(script);
  // The script registers only the name `sim`, but this may be `./dev sim` or a user's program.
  const std::string program = terminal().program.substr(0, terminal().program.rfind(" sim"));
  if (program == "sim") return ExitCode::ok;
  call.env.out << (shell == "zsh" ? "compdef _sim " : "complete -o default -F _sim ")
               << std::filesystem::path(program).filename().string() << '\n';
  return ExitCode::ok;
}

}  // namespace ordeal::tools
