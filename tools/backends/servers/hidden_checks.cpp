#include "tools/backends/servers/hidden_checks.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/servers/check_marks.hpp"
#include "tools/backends/servers/command_programs.hpp"
#include "tools/backends/servers/compiled_checks.hpp"
#include "tools/backends/servers/failure_flags.hpp"
#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Turns a message into a `FAIL:` line. The control character lets without_marks() find it again.
constexpr const char* kMark = "FAIL: \x1f";

std::string without_marks(const std::string& text) {
  std::string rest = text;
  for (std::size_t at = 0; (at = rest.find(kMark, at)) != rest.npos;)
    rest.erase(at, std::string_view(kMark).size());
  return rest;
}

// Marks each literal of `text` that may have printed one of `messages`. `text` is source code in
// any language, or an executable.
std::string with_marks(const std::string& text, const std::set<std::string>& messages) {
  constexpr std::string_view kEnds("\"'`\n\0", 5), kEcho = "echo ";
  static const LogPattern precedes_operand("([=~[] *|grep .*|(in|eq|ne) +)[\"']$");
  const auto prints = [&](const std::string& literal) {
    return std::ranges::any_of(messages, std::bind_front(&is_part_of_message, literal));
  };
  std::string marked, piece;
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end) {
    end = std::min(text.find_first_of(kEnds, begin), text.size() - 1) + 1;
    const std::string previous = std::exchange(piece, text.substr(begin, end - begin));
    const std::size_t echo = piece.rfind(kEcho), operands = echo + kEcho.size();
    if (begin > 0 && !previous.ends_with('\n') && prints(piece.substr(0, piece.size() - 1))) {
      if (!precedes_operand.match(previous)) piece.insert(0, kMark);
    } else if (echo != piece.npos &&
               prints(piece.substr(operands, piece.find_first_of(";>&|\n", echo) - operands))) {
      piece.insert(operands, kMark);
    }
    marked += piece;
  }
  return marked;
}

// If a summary or the exit code counts the failures, it shows whether all of them have a line.
void add_compiled_checks(const FailedProgram& failed, const std::set<std::string>& known_lines,
                         const FileReader& read_file, const FolderLister& list_folder,
                         HiddenChecks& hidden) {
  const std::vector<std::string> lines = split_at(failed.output, '\n');
  const auto known = std::ranges::find_first_of(lines, known_lines);
  const int code = failed.status->code;
  if (known == lines.end() || counted_failures(lines) != 0 ||
      (code > 1 && code == std::ranges::count_if(lines, is_failed_check)))
    return;
  const CompiledSource source =
      find_compiled_source(failed.program, *known, read_file, list_folder);
  if (source.is_missing) hidden.program_without_source = step_name(failed.program);
  for (const std::string& text : source.programs) {
    if (!hidden.silent_condition)
      hidden.silent_condition = unreported_check(text, failed.output, code);
  }
}

}  // namespace

void HiddenChecks::add(const HiddenChecks& other) {
  forced.add(other.forced);
  has_unmarked_message |= other.has_unmarked_message;
  if (!silent_condition) silent_condition = other.silent_condition;
  if (!silent_step) silent_step = other.silent_step;
  if (!program_without_source) program_without_source = other.program_without_source;
}

HiddenChecks checks_hidden_by_lines(const FailedProgram& failed,
                                    const std::set<std::string>& known_lines,
                                    const FileReader& read_file, const FolderLister& list_folder) {
  const ScriptSource source(failed.program, failed.paths_read, read_file);
  const FailureFlags flags =
      find_failure_flags(script_texts(failed.program, failed.paths_read, read_file), known_lines);
  HiddenChecks hidden;
  hidden.forced = source.force_checks(known_lines);
  hidden.forced.is_exact &= failed.status.has_value();
  hidden.forced.add(flags.forced);
  hidden.silent_condition = flags.silent_check;
  if (!hidden.silent_condition && list_folder && failed.status && failed.status->signal == 0)
    add_compiled_checks(failed, known_lines, read_file, list_folder, hidden);
  if (!hidden.silent_condition && !printed_failures(failed.output).empty()) {
    hidden.silent_condition =
        source.silent_check(failed.status ? failed.status->code : -1, failed.output);
  }
  hidden.has_unmarked_message = source.has_unmarked_failure(failed.output);
  for (const FailedProgram::Step& step : failed.failed_steps) {
    if (!hidden.silent_step && source.fails_silently_with(step.program, step.is_last))
      hidden.silent_step = step_name(step.program);
  }
  return hidden;
}

// The analysis reads a view of the program in which each of the messages is a `FAIL:` line.
HiddenChecks checks_hidden_by_messages(FailedProgram failed, std::set<std::string> messages,
                                       const FileReader& read_file,
                                       const FolderLister& list_folder) {
  std::erase_if(messages, is_summary);
  if (messages.empty()) return {};
  std::set<std::string> known_lines;
  std::vector<std::string> lines = split_at(failed.output, '\n');
  for (std::string& line : lines) {
    if (messages.contains(line)) known_lines.insert(line.insert(0, kMark));
  }
  failed.output = joined(lines, "\n");
  bool has_marks = false;
  const auto mark = [&](const std::string& text) {
    std::string marked = with_marks(text, messages);
    has_marks |= marked.size() != text.size();
    return marked;
  };
  std::vector<std::string>& arguments = failed.program.arguments;
  const bool is_installed =
      arguments.empty() || (!arguments.front().contains('/') && failed.program.name != "java");
  std::ranges::transform(arguments, arguments.begin(), mark);
  for (FailedProgram::Step& each : failed.failed_steps) each.is_last = false;
  const HiddenChecks marked = checks_hidden_by_lines(
      failed, known_lines, [&](const std::string& path) { return read_file(path).transform(mark); },
      is_installed ? FolderLister() : list_folder);
  HiddenChecks hidden;
  if (!has_marks) return hidden;
  // The known message may be about the step or the message before it, so a control run decides.
  hidden.silent_condition = marked.silent_check().transform(without_marks);
  if (!hidden.silent_condition && marked.has_unmarked_message)
    hidden.silent_condition = "it prints another message";
  // Most programs end with their message. A control run could then show nothing.
  if (!marked.forced.is_exact && !hidden.silent_condition) return hidden;
  hidden.forced = marked.forced;
  for (ScriptEdit& edit : hidden.forced.edits)
    edit = {edit.path, without_marks(edit.original), without_marks(edit.edited)};
  return hidden;
}

}  // namespace ordeal::tools
