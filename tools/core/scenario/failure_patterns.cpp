// Declares the YAML form of failure patterns, and the section `known_failures`.

#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/faults/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/site_source.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kKnownExample = "- {check: no-crash, subject: db, reason: \"issue 17\"}";

std::optional<std::string> read_pattern_part(ParseContext& context, const Value& value) {
  return read_text(context.document, value, "a part of a failure's key");
}

KeySet pattern_keys(FailurePattern& pattern) {
  const auto part = [](const char* name, std::string& field, const char* about) {
    return key(name, as::check_name(field, read_pattern_part), about);
  };
  return {part("code", pattern.code, "the code of the failure, such as LIN001; * is any text"),
          part("check", pattern.check, "the checker, property or test command that detects it"),
          part("subject", pattern.subject, "the node group, test, command or function that fails"),
          part("cause", pattern.cause, "the signal, exit status or assertion"),
          part("site", pattern.site, "the source location of the rule, crash or assertion"),
          key("source", texts_codec(pattern.source, {}),
              "the code at each location of `site`, which then follows edits of the file")};
}

std::filesystem::path beside_scenario(const ParseContext& context, const std::string& name) {
  return (std::filesystem::path(context.scenario.location.file).parent_path() / name)
      .lexically_normal();
}

// A scenario without a file is a copy of one that was loaded, so its sites are up to date.
void update_site(const Input& in, FailurePattern& pattern) {
  const Scenario& scenario = in.context.scenario;
  std::error_code ignored;
  if (pattern.source.size() != count_locations(pattern.site)) {
    in.error(codes::kWrongShape, "\"source\" needs one text for each FILE:LINE in \"site\"",
             "for example {site: \"db.py:41\", source: [\"assert total == 100\"]}");
  } else if (std::filesystem::exists(scenario.location.file, ignored)) {
    const std::string warning =
        follow_source(pattern, beside_scenario(in.context, scenario.guards ? ".." : "."));
    if (warning.empty()) return;
    in.document.warning(codes::kLostSource, in.value.location, warning,
                        "update the pattern, or remove it if the bug is fixed");
  }
}

void read_pattern_map(const Input& in, const KeySet& keys, FailurePattern& pattern) {
  const Fields fields(in.document, in.value, in.subject, keys);
  fields.read(in.context);
  if (!fields.has_errors() && !pattern.source.empty()) update_site(in, pattern);
  if (fields.has_errors() || !pattern.empty()) return;
  in.error(codes::kWrongShape, "this pattern would match every failure",
           "give at least one of code, check, subject, cause and site");
}

Codec pattern_map_codec(FailurePattern& pattern) {
  const auto read = [&pattern](const Input& in) {
    read_pattern_map(in, pattern_keys(pattern), pattern);
  };
  return as::map(pattern, pattern_keys).with(read, [&pattern] {
    return pattern.empty() ? std::string() : pattern.text();
  });
}

KeySet known_failure_keys(KnownFailure& known) {
  Strings kinds;
  for (const sim::FaultSpec& spec : sim::fault_table()) kinds.emplace_back(spec.kind);
  KeySet keys = pattern_keys(known.pattern);
  keys.add(key("needs", as::choice(known.needs, kinds),
               "a kind of fault; the failure is known only if it vanishes without such faults"));
  keys.add(key("except", failure_patterns_codec(known.except),
               "one or more patterns of failures that are not known"));
  keys.add(key("reason", as::quoted(as::text(known.reason)), "an explanation, or a link to the bug")
               .required(kKnownExample));
  return keys;
}

void read_known_list(const Input& in) {
  if (in.value.kind == Value::Kind::null || (in.value.is_list() && in.value.items.empty())) return;
  for (const Value& item :
       list_items(in.document, in.value, "known failures are a list of patterns",
                  std::string("for example ") + kKnownExample)) {
    KnownFailure& known = in.context.scenario.known_failures.emplace_back();
    known.location = in.document.source_location(item.location);
    read_pattern_map({in.context, in.document, item, "a known failure"}, known_failure_keys(known),
                     known.pattern);
  }
}

// The file has the section `known_failures` and nothing else, or is empty.
void read_known_file(ParseContext& context, const std::filesystem::path& file,
                     const YamlLocation& named_at) {
  std::ifstream stream(file, std::ios::binary);
  std::error_code ignored;
  if (!stream || std::filesystem::is_directory(file, ignored)) {
    context.document.error(codes::kNotReadable, named_at, "cannot read " + file.string(),
                           "\"known_failures\" is a list of patterns, or a file with that section");
    return;
  }
  std::ostringstream text;
  text << stream.rdbuf();
  Document document(SourceText(file.string(), text.str()), {});
  ParseContext inner{document, context.specs, context.scenario, nullptr};
  if (document.has_tree()) {
    Fields(document, document.root(), "a file of known failures",
           {key("known_failures", {Form::any, read_known_list})})
        .read(inner);
  }
  for (const Diagnostic& diagnostic : document.diagnostics()) {
    if (diagnostic.code != codes::kEmpty) context.document.add(diagnostic);
  }
}

std::optional<std::string> read_failure_name(ParseContext& context, const Value& value) {
  return read_violation(context, value, {std::string(kBrokenRun)});
}

}  // namespace

std::string FailurePattern::text() const {
  return name.empty() ? pattern_keys(for_printing(*this)).flow()
                      : as::check_name(for_printing(name), read_pattern_part).print();
}

Codec failure_pattern_codec(FailurePattern& pattern) {
  return as::scalar_or_map(as::check_name(pattern.name, read_failure_name),
                           pattern_map_codec(pattern));
}

Codec failure_patterns_codec(std::vector<FailurePattern>& patterns) {
  const auto read = [&patterns](const Input& in) {
    for (const Value& item : in.value.is_list() ? in.value.items : std::vector{in.value})
      pattern_map_codec(patterns.emplace_back()).read({in.context, in.document, item, in.subject});
  };
  const Codec one = as::map(defaults<FailurePattern>(), pattern_keys);
  return as::any_of({one, as::list(one, 0)}).with(read, [&patterns] {
    const std::string text = joined(patterns, ", ", [](const auto& each) { return each.text(); });
    return patterns.size() > 1 ? '[' + text + ']' : text;
  });
}

Codec known_failures_codec(Scenario& scenario) {
  const Codec list = as::maps(scenario.known_failures, known_failure_keys, read_known_list, 0);
  const auto read = [](const Input& in) {
    if (!in.value.is_scalar()) return read_known_list(in);
    read_known_file(in.context, beside_scenario(in.context, in.value.text), in.value.location);
  };
  return as::any_of({Form::text, list}).with(read, list.print);
}

void read_shared_known_failures(ParseContext& context) {
  for (const std::string folder : {"", "../"}) {
    const std::filesystem::path file = beside_scenario(context, folder + kKnownFailuresFile);
    const auto is_from_file = [&](const KnownFailure& known) {
      return known.location.file == file;
    };
    std::error_code ignored;
    if (std::filesystem::exists(context.scenario.location.file, ignored) &&
        std::filesystem::exists(file, ignored) &&
        std::ranges::none_of(context.scenario.known_failures, is_from_file))
      read_known_file(context, file, {});
    if (!context.scenario.guards) return;
  }
}

}  // namespace ordeal::tools
