#include "tools/backends/containers/dockerfile.hpp"

#include <algorithm>
#include <deque>
#include <nlohmann/json.hpp>
#include <span>

#include "tools/backends/containers/compose_reader.hpp"
#include "tools/backends/containers/image.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct DockerInstruction {
  std::size_t line = 0;
  std::string keyword;  // in lower case
  std::string operands;
};

// Returns the delimiters of the here-documents that `instruction` opens.
std::deque<std::string> heredoc_delimiters(const DockerInstruction& instruction) {
  constexpr std::string_view kKeywords[] = {"run", "copy", "add"};
  std::deque<std::string> delimiters;
  if (!std::ranges::contains(kKeywords, instruction.keyword)) return delimiters;
  const auto words = split_shell_words(instruction.operands);
  if (!words.ok()) return delimiters;
  for (const std::string& word : *words) {
    if (!word.starts_with("<<")) continue;
    const std::string name = word.substr(word.starts_with("<<-") ? 3 : 2);
    if (!name.empty() && is_letter(name[0]) && has_only_word_characters(name, "_-.")) {
      delimiters.push_back(name);
    }
  }
  return delimiters;
}

// Joins continuation lines, and drops comments and here-documents.
std::vector<DockerInstruction> split_instructions(const std::string& text) {
  std::vector<DockerInstruction> instructions;
  std::deque<std::string> heredocs;
  std::string pending;
  const SourceText source("", text);
  for (int number = 1; number <= source.line_count(); ++number) {
    const std::string& line = source.line(number);
    const std::string_view content = without_blanks(line);
    if (!heredocs.empty()) {
      if (content == heredocs.front()) heredocs.pop_front();
      continue;
    }
    if (content.empty() || content.starts_with('#')) continue;
    if (pending.empty()) instructions.push_back({static_cast<std::size_t>(number), "", ""});
    pending += content.ends_with('\\') ? line.substr(0, line.rfind('\\')) : line;
    const std::string_view whole = without_blanks(pending);
    const std::size_t blank = std::min(whole.find_first_of(" \t"), whole.size());
    instructions.back().keyword = lower_case(whole.substr(0, blank));
    instructions.back().operands = without_blanks(whole.substr(blank));
    if (content.ends_with('\\')) continue;
    heredocs = heredoc_delimiters(instructions.back());
    pending.clear();
  }
  return instructions;
}

// Returns the elements of a JSON array of strings, or nullopt if `operands` is anything else.
std::optional<std::vector<std::string>> exec_form(const std::string& operands) {
  const Json array = Json::parse(operands, nullptr, false);
  if (!array.is_array() || !std::ranges::all_of(array, &Json::is_string)) return std::nullopt;
  return array.get<std::vector<std::string>>();
}

struct DockerStage {
  std::string name;
  ComposeBuild build;
  VariableList arguments;
  std::vector<std::string> shell = {"/bin/sh", "-c"};
  bool has_own_command = false;
  Status status;  // the first error, which matters only if the stage is used
};

class DockerfileReader {
 public:
  explicit DockerfileReader(const VariableList& arguments) : given_arguments_(arguments) {}

  void apply(const DockerInstruction& instruction) {
    using Handler = Status (DockerfileReader::*)(const std::string& operands);
    constexpr std::pair<std::string_view, Handler> kHandlers[] = {
        {"from", &DockerfileReader::from},     {"arg", &DockerfileReader::arg},
        {"env", &DockerfileReader::env},       {"workdir", &DockerfileReader::workdir},
        {"expose", &DockerfileReader::expose}, {"shell", &DockerfileReader::shell},
        {"cmd", &DockerfileReader::cmd},       {"entrypoint", &DockerfileReader::entrypoint},
        {"copy", &DockerfileReader::copy},     {"add", &DockerfileReader::copy}};
    for (const auto& [keyword, handler] : kHandlers) {
      if (keyword != instruction.keyword) continue;
      const Status status = (this->*handler)(instruction.operands);
      if (status.ok() || !stage().status.ok()) return;
      stage().status = Error{ExitCode::invalid_file, "line " + std::to_string(instruction.line) +
                                                         ": " + status.error().message};
    }
  }

  Result<ComposeBuild> result(const std::string& target) const {
    if (stages_.size() == 1) return Error{ExitCode::invalid_file, "it has no FROM instruction"};
    const DockerStage* chosen = target.empty() ? &stages_.back() : find_stage(target);
    if (chosen == nullptr)
      return Error{ExitCode::invalid_file, "it has no stage \"" + target + '"'};
    ORDEAL_TRY(chosen->status);
    return chosen->build;
  }

 private:
  DockerStage& stage() { return stages_.back(); }

  const DockerStage* find_stage(const std::string& name) const {
    const auto found = std::ranges::find(stages_, lower_case(name), &DockerStage::name);
    return name.empty() || found == stages_.end() ? nullptr : &*found;
  }

  static Result<std::vector<std::string>> words(const std::string& text, const DockerStage& scope) {
    Interpolator variables([&](const std::string& name) {
      const auto value = find_variable(scope.build.environment, name);
      if (!value && name == "PATH") return std::optional<std::string>(kImageSearchPath);
      return value ? value : find_variable(scope.arguments, name);
    });
    return split_shell_words(text, &variables);
  }

  Status from(const std::string& operands) {
    stages_.emplace_back();
    std::vector<std::string> parts = ORDEAL_TRY(words(operands, stages_.front()));
    std::erase_if(parts, [](const std::string& part) { return part.starts_with("--"); });
    parts.resize(3);  // IMAGE AS NAME
    if (const DockerStage* base = find_stage(parts[0])) stage() = *base;
    stage().name = lower_case(parts[2]);
    stage().has_own_command = false;
    return {};
  }

  Status arg(const std::string& operands) {
    const std::vector<std::string> declarations = ORDEAL_TRY(words(operands, stage()));
    for (const std::string& declaration : declarations) {
      const std::string name = declaration.substr(0, declaration.find('='));
      std::optional<std::string> value = find_variable(given_arguments_, name);
      if (!value && name != declaration) value = declaration.substr(name.size() + 1);
      if (!value) value = find_variable(stages_.front().arguments, name);
      if (value) assign_variable(stage().arguments, name, *value);
    }
    return {};
  }

  Status env(const std::string& operands) {
    std::vector<std::string> parts = ORDEAL_TRY(words(operands, stage()));
    if (!parts.empty() && parts[0].find('=') == std::string::npos) {  // the old form: NAME VALUE
      parts = {parts[0] + '=' + joined(std::span(parts).subspan(1), " ")};
    }
    for (const std::string& part : parts) {
      const std::size_t equals = part.find('=');
      if (equals == std::string::npos) return Error{ExitCode::invalid_file, "write ENV NAME=value"};
      assign_variable(stage().build.environment, part.substr(0, equals), part.substr(equals + 1));
    }
    return {};
  }

  Status workdir(const std::string& operands) {
    const std::vector<std::string> parts = ORDEAL_TRY(words(operands, stage()));
    std::string& folder = stage().build.working_folder;
    folder = normalized_path(std::filesystem::path("/") / folder / joined(parts, " "));
    return {};
  }

  Status copy(const std::string& operands) {
    const Result<std::vector<std::string>> split = words(operands, stage());
    if (!split.ok() || operands.contains("--from=")) return {};
    std::vector<std::string> parts = exec_form(operands).value_or(*split);
    std::erase_if(parts, [](const std::string& part) { return part.starts_with("--"); });
    ComposeBuild& build = stage().build;
    for (std::size_t i = 0; i + 1 < parts.size(); ++i) {
      const auto target = std::filesystem::path(build.working_folder) / parts.back();
      build.copies.push_back({parts[i], target.lexically_normal()});
    }
    return {};
  }

  Status expose(const std::string& operands) {
    const std::vector<std::string> parts = ORDEAL_TRY(words(operands, stage()));
    std::vector<std::uint16_t>& ports = stage().build.ports;
    for (const std::string& part : parts) {
      for (const std::uint16_t port : parse_port_range(part.substr(0, part.find("/tcp")))) {
        if (!std::ranges::contains(ports, port)) ports.push_back(port);
      }
    }
    return {};
  }

  Status shell(const std::string& operands) {
    stage().shell = exec_form(operands).value_or(stage().shell);
    return {};
  }

  Status cmd(const std::string& operands) {
    stage().build.command = command_of(operands);
    stage().has_own_command = true;
    return {};
  }

  Status entrypoint(const std::string& operands) {
    stage().build.entrypoint = command_of(operands);
    if (!stage().has_own_command) stage().build.command.clear();
    return {};
  }

  std::vector<std::string> command_of(const std::string& operands) {
    std::vector<std::string> shell_form = stage().shell;
    shell_form.push_back(operands);
    return exec_form(operands).value_or(shell_form);
  }

  const VariableList& given_arguments_;
  // The first element holds the arguments that precede the first FROM.
  std::vector<DockerStage> stages_ = std::vector<DockerStage>(1);
};

}  // namespace

Result<ComposeBuild> read_dockerfile(const std::string& text, const std::string& target,
                                     const VariableList& arguments) {
  DockerfileReader reader(arguments);
  for (const DockerInstruction& instruction : split_instructions(text)) reader.apply(instruction);
  return reader.result(target);
}

}  // namespace ordeal::tools
