#include "tools/core/run/node_errors.hpp"

#include <algorithm>
#include <array>

namespace ordeal::tools {
namespace {

struct NodeErrorCode {
  NodeError error_kind;
  const char* code;
};

constexpr NodeErrorCode kNodeErrorCodes[] = {{NodeError::ended, "NODE001"},
                                             {NodeError::not_json, "NODE002"},
                                             {NodeError::no_newline, "NODE003"},
                                             {NodeError::not_flushed, "NODE004"},
                                             {NodeError::no_init_response, "NODE005"},
                                             {NodeError::no_destination, "NODE006"},
                                             {NodeError::never_waits, "NODE007"},
                                             {NodeError::cannot_start, "NODE008"},
                                             {NodeError::message_storm, "NODE009"},
                                             {NodeError::invalid_report, "NODE010"},
                                             {NodeError::invalid_record, "NODE011"},
                                             {NodeError::no_tests, "NODE012"},
                                             {NodeError::wrong_response, "RPC001"}};

struct Language {
  std::string_view name;
  std::string_view files;     // file extension
  std::string_view programs;  // interpreter name
  std::string_view to_log;
  std::string_view to_flush;
  std::string_view to_end_line;
};

constexpr std::array kLanguages = {
    Language{"Python", ".py", "python", "print(..., file=sys.stderr)", "print(..., flush=True)",
             "print(...), or \"\\n\" after sys.stdout.write(...)"},
    Language{"Ruby", ".rb", "ruby", "STDERR.puts ...", "STDOUT.sync = true", "puts ..."},
    Language{"JavaScript", ".js", "node", "console.error(...)", "process.stdout.write(...)",
             "console.log(JSON.stringify(...))"},
    Language{"Java", ".jar", "java", "System.err.println(...)", "System.out.flush()",
             "System.out.println(...)"},
    Language{"Shell", ".sh", "bash", "echo ... >&2", "stdbuf -oL COMMAND", "echo ..."},
    Language{"C", "", "", "fprintf(stderr, ...)", "setvbuf(stdout, NULL, _IOLBF, 0)",
             "printf(\"...\\n\")"},
    Language{"Go", "", "", "log.Println(...)", "writer.Flush()", "fmt.Println(...)"},
    Language{"Rust", "", "", "eprintln!(...)", "io::stdout().flush()", "println!(...)"},
};

bool is_language_of(const Language& language, const std::vector<std::string>& command) {
  return !language.files.empty() && std::ranges::any_of(command, [&](const std::string& word) {
    const std::size_t name = word.rfind('/') + 1;
    return word.ends_with(language.files) || word.substr(name).starts_with(language.programs);
  });
}

std::string_view fix_for(const Language& language, NodeError error_kind) {
  switch (error_kind) {
    case NodeError::not_json:
      return language.to_log;
    case NodeError::no_newline:
      return language.to_end_line;
    case NodeError::not_flushed:
      return language.to_flush;
    default:
      return {};
  }
}

// Returns the fix in the program's language. If `command` does not reveal the language, returns the
// fixes for all natively compiled languages.
std::string fixes(NodeError error_kind, const std::vector<std::string>& command) {
  std::string text;
  const auto known = std::ranges::find_if(
      kLanguages, [&](const Language& language) { return is_language_of(language, command); });
  for (const Language& language : kLanguages) {
    const std::string_view fix = fix_for(language, error_kind);
    const bool matches = known == kLanguages.end() ? language.files.empty() : &language == &*known;
    if (!matches || fix.empty()) continue;
    text += "\n  " + std::string(language.name) + ": " + std::string(fix);
  }
  return text;
}

}  // namespace

sim::FailureMessage node_error_text(NodeError error_kind, const std::string& title,
                                    const std::vector<std::string>& details,
                                    const std::vector<std::string>& command) {
  std::string text;
  for (const std::string& line : details) text += "\n  " + line;
  text += fixes(error_kind, command);
  return {std::ranges::find(kNodeErrorCodes, error_kind, &NodeErrorCode::error_kind)->code, title,
          text.erase(0, 1)};
}

bool is_runtime_error(std::string_view code) {
  using enum NodeError;
  return std::ranges::any_of(kNodeErrorCodes, [&](const NodeErrorCode& each) {
    const NodeError kind = each.error_kind;
    return each.code == code &&
           (kind == ended || kind == not_json || kind == no_destination || kind == invalid_report ||
            kind == invalid_record || kind == wrong_response);
  });
}

}  // namespace ordeal::tools
