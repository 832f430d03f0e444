#include "tools/backends/containers/compose_reader.hpp"

#include <algorithm>
#include <cstdlib>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/suggest.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// The keys that have a partial meaning, and their explanations in the warning about ignored keys.
constexpr std::pair<std::string_view, const char*> kIgnoredKeyNotes[] = {
    {"ports", "ports are published only to the tests, as localhost"},
    {"networks", "all nodes share one network"},
    {"tmpfs", "a tmpfs is an anonymous volume, which keeps its files in a restart"}};

Diagnostic variable_diagnostic(const SourceText& source, const YamlLocation& at) {
  Diagnostic diagnostic;
  diagnostic.code = codes::kInvalidCompose;
  diagnostic.location = {source.name(), at.line, at.column};
  diagnostic.source_line = source.line(at.line);
  diagnostic.caret_length = at.length;
  return diagnostic;
}

}  // namespace

const Value& member_or_null(const Value& map, std::string_view key) {
  static const Value kNull;
  const Value* value = map.find(key);
  return value != nullptr ? *value : kNull;
}

std::string normalized_path(const fs::path& path) {
  return (path / "").lexically_normal().parent_path();
}

ComposeReader::ComposeReader(const std::string& path)
    : document_(SourceText(path, read_file_or_empty(path)), {}, YamlDialect::compose),
      folder_(normalized_path(fs::absolute(path).parent_path())) {
  const fs::path dot_env = fs::path(path).parent_path() / ".env";
  std::error_code ignored;
  if (fs::is_regular_file(dot_env, ignored)) read_env_file(dot_env, dot_env_);
  if (!variable("COMPOSE_PROJECT_NAME")) {
    const std::string name =
        text(document_.root(), "name", lower_case(folder_.filename().string()));
    assign_variable(dot_env_, "COMPOSE_PROJECT_NAME", name);
  }
}

std::vector<Diagnostic> ComposeReader::take_diagnostics() {
  warn_of_ignored_keys();
  std::vector<Diagnostic> all = std::move(variable_diagnostics_);
  all.insert(all.end(), document_.diagnostics().begin(), document_.diagnostics().end());
  sort_by_location(all);
  // Services that share an anchor or a volume would each repeat its errors.
  const auto is_repetition = [](const Diagnostic& a, const Diagnostic& b) {
    return a.severity == Severity::error && a.code == b.code &&
           a.location.text() == b.location.text();
  };
  all.erase(std::unique(all.begin(), all.end(), is_repetition), all.end());
  return all;
}

void ComposeReader::warn_of_ignored_keys() {
  if (ignored_keys_.empty()) return;
  std::ranges::stable_sort(ignored_keys_, {}, [](const Key& key) { return key.location.line; });
  std::vector<std::string> notes;
  for (const auto& [key, note] : kIgnoredKeyNotes) {
    if (std::ranges::contains(ignored_keys_, key, &Key::text)) notes.emplace_back(note);
  }
  document_.warning(codes::kIgnoredCompose, ignored_keys_.front().location,
                    "these keys lack their usual meaning in a simulation: " +
                        joined(ignored_keys_, ", ", &Key::text),
                    joined(notes, "; "));
}

void ComposeReader::invalid(const YamlLocation& at, const std::string& problem,
                            const std::string& help) {
  document_.error(codes::kInvalidCompose, at, "in " + subject_ + ", " + problem, help);
}

void ComposeReader::unsupported(const YamlLocation& at, const std::string& feature,
                                const std::string& help) {
  document_.error(
      codes::kUnsupportedCompose, at, feature + " of " + subject_ + " is not supported",
      !help.empty() ? help : "remove it, or leave a service out by giving it `profiles`");
}

void ComposeReader::ignore(const std::string& key, const YamlLocation& at) {
  if (!std::ranges::contains(ignored_keys_, key, &Key::text)) ignored_keys_.push_back({key, at});
}

void ComposeReader::check_keys(const Value& map, const std::string& prefix,
                               const std::vector<std::string>& known,
                               const std::vector<std::string>& ignored) {
  if (!map.is_map() && map.kind != Value::Kind::null) invalid(map.location, "this must be a map");
  std::vector<std::string> accepted = known;
  accepted.insert(accepted.end(), ignored.begin(), ignored.end());
  for (const Key& key : map.keys) {
    if (std::ranges::contains(ignored, key.text)) ignore(prefix + key.text, key.location);
    if (key.text.starts_with("x-") || std::ranges::contains(accepted, key.text)) continue;
    const std::string suggestion = synonym_or_nearest(key.text, accepted);
    unsupported(key.location, "the key \"" + prefix + key.text + '"',
                suggestion.empty() ? "" : "did you mean \"" + suggestion + "\"?");
  }
}

// Substitutes the variables in `raw`. `diagnostic` has the location for an error or a warning.
std::string ComposeReader::expand(const std::string& raw, const VariableLookup& lookup,
                                  Diagnostic diagnostic) {
  Interpolator variables(lookup);
  const Result<std::string> expanded = variables.expand(raw);
  if (!expanded.ok()) {
    diagnostic.message = expanded.error().message;
    variable_diagnostics_.push_back(diagnostic);
    return raw;
  }
  diagnostic.severity = Severity::warning;
  diagnostic.code = codes::kUnsetVariable;
  for (const std::string& name : variables.unset_names()) {
    diagnostic.message = "the variable " + name + " is not set, so it is empty";
    diagnostic.help = "set it in the environment or in .env, or write ${" + name + ":-default}";
    if (unset_names_.insert(name).second) variable_diagnostics_.push_back(diagnostic);
  }
  return *expanded;
}

std::string ComposeReader::text(const Value& value) {
  if (value.is_list() || value.is_map()) invalid(value.location, "this must be a single value");
  if (!value.is_scalar()) return "";
  const auto lookup = [&](const std::string& name) { return variable(name); };
  return expand(value.text, lookup, variable_diagnostic(document_.source(), value.location));
}

std::string ComposeReader::text(const Value& map, std::string_view key, const std::string& absent) {
  const Value& value = member_or_null(map, key);
  return value.kind == Value::Kind::null ? absent : text(value);
}

bool ComposeReader::boolean(const Value& map, std::string_view key, bool absent) {
  constexpr std::string_view kTrue[] = {"true", "yes", "on", "y"};
  constexpr std::string_view kFalse[] = {"false", "no", "off", "n"};
  const std::string word = lower_case(text(map, key, absent ? "true" : "false"));
  if (std::ranges::contains(kTrue, word)) return true;
  if (std::ranges::contains(kFalse, word)) return false;
  invalid(member_or_null(map, key).location, '"' + std::string(key) + "\" must be true or false");
  return absent;
}

std::span<const Value> ComposeReader::items(const Value& value) {
  if (value.is_scalar()) return {&value, 1};
  if (!value.is_map()) return value.items;
  invalid(value.location, "this must be a list");
  return {};
}

void ComposeReader::read_assignments(const Value& value, VariableList& variables) {
  if (value.is_scalar()) invalid(value.location, "this must be a map or a list of NAME=value");
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    std::string entry = text(value.items[i]);
    if (value.is_map())
      entry = value.keys[i].text + (value.items[i].is_scalar() ? '=' + entry : "");
    const std::string name = entry.substr(0, entry.find('='));
    if (name.empty()) continue;
    if (const auto given = name == entry ? variable(name) : entry.substr(name.size() + 1)) {
      assign_variable(variables, name, *given);
    } else {
      std::erase_if(variables, [&](const auto& earlier) { return earlier.first == name; });
    }
  }
}

void ComposeReader::read_env_file(const fs::path& path, VariableList& variables) {
  const SourceText source(path, read_file_or_empty(path));
  const auto lookup = [&](const std::string& name) {
    const auto value = variable(name);
    return value ? value : find_variable(variables, name);
  };
  for (std::string_view rest = source.text(); skip_to_env_entry(rest);) {
    const auto [line, column] = source.location_of(source.text().size() - rest.size());
    Diagnostic diagnostic = variable_diagnostic(source, {line, column});
    const Result<EnvFileEntry> entry = take_env_entry(rest);
    if (!entry.ok()) {
      diagnostic.message = entry.error().message;
      return variable_diagnostics_.push_back(diagnostic);
    }
    const auto value =
        entry->value ? expand(*entry->value, lookup, diagnostic) : lookup(entry->name);
    if (value) assign_variable(variables, entry->name, *value);
  }
}

std::optional<std::string> ComposeReader::variable(const std::string& name) const {
  if (name == "PWD") return host_path(".");  // A replay may start in another folder.
  if (const char* value = std::getenv(name.c_str())) return value;
  return find_variable(dot_env_, name);
}

std::string ComposeReader::host_path(const std::string& path) const {
  const bool is_in_home = path == "~" || path.starts_with("~/");
  return normalized_path(folder_ /
                         (is_in_home ? variable("HOME").value_or("/") + path.substr(1) : path));
}

const Value* ComposeReader::definition(const std::string& section, const std::string& name,
                                       const YamlLocation& use) {
  const Value* value = member_or_null(document_.root(), section).find(name);
  if (value == nullptr) {
    invalid(use, '"' + name + "\" is not defined", "add it to the top-level key `" + section + '`');
  }
  return value;
}

}  // namespace ordeal::tools
