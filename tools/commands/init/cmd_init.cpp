// `sim init`: adds a scenario and a CI workflow to the application in the working folder.

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "tools/backends/containers/compose.hpp"
#include "tools/backends/containers/variables.hpp"
#include "tools/commands/init/project_kinds.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/project_template.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kInitWorkflow = ".github/workflows/ordeal.yml";
constexpr const char* kInitFaults =
    "faults: [{every: 1s..4s, random: [kill, crash, isolate, pause], for: 200ms..2s}]\n";

// Returns `word` as a YAML scalar that is valid in a flow list, and is read as a string.
std::string flow_scalar(const std::string& word) {
  constexpr std::string_view kSpecial[] = {"",   "-",  "null", "true", "false", "yes",
                                           "no", "on", "off",  "y",    "n"};
  const bool is_plain =
      has_only_word_characters(word, "_-./=") && !std::ranges::contains(kSpecial, lower_case(word));
  return is_plain ? word : compact_json(word);
}

std::string initial_scenario(const std::string& compose, const Args& test_command) {
  const std::string command =
      '[' +
      joined(test_command, ", ",
             [](const std::string& word) { return flow_scalar(escape_placeholders(word)); }) +
      "]\n";
  std::string text = "sim: 1\n";
  if (compose.empty()) {
    text +=
        "# To test under faults, list the services that the tests use, and add faults:\n"
        "# nodes:\n"
        "#   - {name: db, image: \"postgres:16\", env: {POSTGRES_PASSWORD: secret}}\n"
        "#   - {name: api, command: [node, src/api.js], after: [db], ready: {port: 3000}}\n# ";
    text += kInitFaults;
  } else {
    text += "compose: " + flow_scalar(compose) + '\n';
  }
  text += "tests:\n  # Repeated under faults. If the tests do not retry, add `may_fail: true`.\n";
  text += "  parallel: " + command;
  text += "  # Run once more after all faults have healed.\n  finally: " + command;
  if (const Args volumes = cache_volumes(test_command); !volumes.empty())
    text += "  volumes: [" + joined(volumes, ", ", flow_scalar) + "]\n";
  return text + (compose.empty() ? "" : kInitFaults) + "seeds: 10\n";
}

std::string initial_workflow(const fs::path& shared, const std::string& compose) {
  std::string steps;
  for (const std::string& command : detect_install_commands()) {
    steps += "      - run: " + command + '\n';
  }
  Renames renames = workflow_renames(shared);
  renames.emplace_back("      # @DEPENDENCY_STEPS@\n", steps);
  renames.emplace_back(", '@COMPOSE_FILE@'", compose.empty() ? "" : ", '" + compose + "'");
  return apply_renames(read_file_or_empty(shared / "templates/application" / kInitWorkflow),
                       renames);
}

// Returns true, and reports it, if `path` exists. A dangling symbolic link also exists.
bool keeps_existing(const fs::path& path, std::ostream& out) {
  std::error_code ignored;
  if (!fs::exists(fs::symlink_status(path, ignored))) return false;
  out << "kept " << path.string() << ", which already exists\n";
  return true;
}

Status write_unless_present(const fs::path& path, const std::string& text, std::ostream& out) {
  if (keeps_existing(path, out)) return {};
  std::error_code ignored;
  fs::create_directories(path.parent_path(), ignored);
  ORDEAL_TRY(write_file_atomically(path, text));
  out << "wrote " << path.string() << '\n';
  return {};
}

Status copy_setup_action(const fs::path& shared, std::ostream& out) {
  const fs::path path = ".github/actions/setup-ordeal";
  if (keeps_existing(path, out)) return {};
  FolderDraft draft(path);
  copy_into(draft, shared / "actions/setup-ordeal", "", {});
  ORDEAL_TRY(draft.publish());
  out << "wrote " << path.string() << '\n';
  return {};
}

// Prints the diagnostics of the compose file. Returns false if there is an error among them.
bool check_compose_file(const Invocation& call, const std::string& compose) {
  const std::vector<Diagnostic> diagnostics = read_compose_file(compose).diagnostics;
  for (const Diagnostic& each : diagnostics) call.env.err << render(each, call.err_style().color);
  return !std::ranges::contains(diagnostics, Severity::error, &Diagnostic::severity);
}

bool git_ignores_runs() {
  constexpr std::string_view kPatterns[] = {"runs", "runs/", "/runs", "/runs/"};
  return std::ranges::any_of(split_at(read_file_or_empty(".gitignore"), '\n'),
                             [&](const std::string& line) {
                               return std::ranges::contains(kPatterns, without_blanks(line));
                             });
}

}  // namespace

Result<ExitCode> cmd_init(const Invocation& call) {
  std::ostream& out = call.env.out;
  const fs::path shared = ORDEAL_TRY(find_template_root(call.env));
  const std::string compose = call.value(flag::kCompose).value_or(find_compose_file("."));
  if (std::error_code ignored; !compose.empty() && !fs::is_regular_file(compose, ignored)) {
    return Error{ExitCode::not_found, "the compose file " + compose + " does not exist"};
  }
  const Args command = call.program.empty() ? detect_test_command() : call.program;
  if (command.empty()) {
    return usage_error("CLI008",
                       "found no test command in this folder: name one after --, as in `sim init "
                       "-- ./run_tests.sh`");
  }
  const bool is_valid = compose.empty() || check_compose_file(call, compose);
  ORDEAL_TRY(write_unless_present("ordeal.yaml", initial_scenario(compose, command), out));
  ORDEAL_TRY(write_unless_present(kInitWorkflow, initial_workflow(shared, compose), out));
  ORDEAL_TRY(copy_setup_action(shared, out));
  if (compose.empty()) out << "found no compose file: list the services in ordeal.yaml\n";
  if (!is_valid)
    out << "the errors in " << compose << " must be fixed before the scenario can run\n";
  if (!git_ignores_runs()) out << "add runs/ to .gitignore: sim saves its runs there\n";
  out << "next steps:\n  sim run ordeal.yaml\n  sim fuzz ordeal.yaml\n";
  print_workflow_advice(shared, out);
  return is_valid ? ExitCode::ok : ExitCode::invalid_file;
}

}  // namespace ordeal::tools
