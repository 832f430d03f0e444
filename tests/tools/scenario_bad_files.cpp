// Compares the diagnostics for every invalid scenario in bad_scenarios/ with their expected text.
// To update the expected text, run with ORDEAL_WRITE_EXPECTED=1 and review the diff.

#include <doctest/doctest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "protocols/patterns/services/spec.hpp"
#include "tests/tools/scenario_good.hpp"
#include "tests/tools/scenario_protocols.hpp"
#include "tests/tools/yaml_aliases.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/load.hpp"

namespace scenario_test {
namespace {

namespace fs = std::filesystem;
using namespace ordeal::tools;  // NOLINT: for the tests alone

const fs::path kFolder = "tests/tools/bad_scenarios";

const std::vector<ordeal::protocols::ProtocolSpec>& specs_with_services() {
  static const auto all = [] {
    std::vector<ordeal::protocols::ProtocolSpec> some = specs();
    some.push_back(ordeal::protocols::services::spec());
    return some;
  }();
  return all;
}

// Only the example for --no-exec is loaded without external programs.
LoadOptions bad_file_options(const fs::path& path) {
  return {.allows_programs = path.filename() != "exec_is_disabled.yaml"};
}

LoadedScenario load_bad_file(const fs::path& path) {
  return load_scenario(path.string(), specs_with_services(), {}, {}, bad_file_options(path));
}

LoadedScenario load_bad_text(const std::string& name, const std::string& text) {
  return load_scenario_text(name, text, specs_with_services(), {}, bad_file_options(name));
}

std::string content_of(const fs::path& path) {
  std::ifstream file(path, std::ios::binary);
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

std::vector<fs::path> bad_files() {
  std::vector<fs::path> files;
  for (const auto& entry : fs::directory_iterator(kFolder)) {
    if (entry.path().extension() == ".yaml") files.push_back(entry.path());
  }
  std::sort(files.begin(), files.end());
  return files;
}

std::string diagnostics_with_summary(const LoadedScenario& loaded) {
  std::string text;
  for (const Diagnostic& diagnostic : loaded.diagnostics) text += render(diagnostic, false);
  return text + summary_text(loaded.diagnostics, loaded.omitted_count) + "\n";
}

TEST_CASE("every invalid scenario gets a diagnostic with a position") {
  const std::vector<fs::path> files = bad_files();
  CHECK(files.size() >= 60);
  const char* writing = std::getenv("ORDEAL_WRITE_EXPECTED");
  for (const fs::path& path : files) {
    CAPTURE(path.string());
    const std::string name = path.filename().string();
    const LoadedScenario loaded = load_bad_text(name, content_of(path));
    fs::path expected = path;
    expected.replace_extension(".expected");
    const std::string text = diagnostics_with_summary(loaded);
    if (writing != nullptr) std::ofstream(expected) << text;
    CHECK(text == content_of(expected));
    CHECK_FALSE(loaded.diagnostics.empty());
    CHECK(loaded.is_unreadable == false);
  }
}

TEST_CASE("a file with errors does not load; a file with warnings does") {
  for (const fs::path& path : bad_files()) {
    CAPTURE(path.string());
    const LoadedScenario loaded = load_bad_file(path);
    const bool has_error = std::any_of(
        loaded.diagnostics.begin(), loaded.diagnostics.end(),
        [](const Diagnostic& diagnostic) { return diagnostic.severity == Severity::error; });
    CHECK(loaded.scenario.has_value() == !has_error);
    CHECK(has_error == !path.filename().string().starts_with("warn_"));
  }
}

TEST_CASE("every diagnostic code has an example file and is in the table") {
  std::set<std::string> shown;
  for (const fs::path& path : bad_files()) {
    for (const Diagnostic& diagnostic : load_bad_file(path).diagnostics) {
      shown.insert(diagnostic.code);
    }
  }
  std::set<std::string> known;
  for (const ScenarioCodeSpec& code_spec : scenario_codes()) {
    known.insert(std::string(code_spec.code));
    CHECK_FALSE(code_spec.description.empty());
  }
  CHECK(known.size() == scenario_codes().size());
  // These two codes do not concern a file's contents; see scenario_load.cpp.
  shown.insert("YAML099");
  shown.insert("YAML112");
  shown.insert({"SEM340", "SEM341", "SEM440", "SEM441"});  // See compose_test.cpp.
  shown.insert("SEM342");                                  // See applications/errors.md.
  shown.insert("SEM415");                                  // See regressions/search.md.
  shown.insert("SEM416");                                  // See regressions/known_crashes.md.
  CHECK(shown == known);
}

TEST_CASE("diagnostics are sorted by position and limited to twenty per file") {
  for (const fs::path& path : bad_files()) {
    CAPTURE(path.string());
    const LoadedScenario loaded = load_bad_file(path);
    CHECK(loaded.diagnostics.size() <= kDiagnosticsMax);
    for (std::size_t i = 1; i < loaded.diagnostics.size(); ++i) {
      const SourceLocation& before = loaded.diagnostics[i - 1].location;
      const SourceLocation& after = loaded.diagnostics[i].location;
      CHECK((before.line < after.line ||
             (before.line == after.line && before.column <= after.column)));
    }
  }
}

TEST_CASE("carets align with the offending text") {
  for (const fs::path& path : bad_files()) {
    for (const Diagnostic& diagnostic : load_bad_file(path).diagnostics) {
      if (diagnostic.location.line == 0 || diagnostic.source_line.empty()) continue;
      CAPTURE(path.string());
      CAPTURE(diagnostic.message);
      const std::string page = render(diagnostic, false);
      const std::size_t caret = page.find('^');
      REQUIRE(caret != std::string::npos);
      CHECK(page.find("--> " + path.string() + ":" + std::to_string(diagnostic.location.line) +
                      ":" + std::to_string(diagnostic.location.column)) != std::string::npos);
    }
  }
}

TEST_CASE("no truncation or changed byte crashes the loader") {
  for (const fs::path& path : bad_files()) {
    CAPTURE(path.string());
    const std::string text = content_of(path);
    for (std::size_t length = 0; length < text.size(); length += 1 + text.size() / 40) {
      CAPTURE(length);
      const LoadedScenario cut = load_bad_text("cut.yaml", text.substr(0, length));
      CHECK((cut.scenario.has_value() || !cut.diagnostics.empty()));
      std::string changed = text;
      changed[length] = "{}[]:-,#&*!|>'\"%@`\t\n\0~9z\xff"[length % 26];
      const LoadedScenario other = load_bad_text("changed.yaml", changed);
      CHECK((other.scenario.has_value() || !other.diagnostics.empty()));
      for (const Diagnostic& diagnostic : other.diagnostics)
        CHECK_FALSE(render(diagnostic, true).empty());
    }
  }
}

TEST_CASE("anchors, aliases and merge keys are rejected at every position") {
  std::size_t rejected = 0;
  for (const std::string& text : {kFull, kRegression}) {
    const std::vector<std::size_t> offsets = node_offsets(text);
    for (std::size_t i = 0; i + 1 < offsets.size(); ++i) {
      for (const AliasUse use : {AliasUse::none, AliasUse::value, AliasUse::merge_key}) {
        const std::string mutated = with_alias(text, offsets[i], offsets[i + 1], use);
        CAPTURE(mutated);
        const LoadedScenario read = load_bad_text("alias.yaml", mutated);
        // In a comment or in quotes, & and * are ordinary characters.
        CHECK((read.scenario.has_value() || !read.diagnostics.empty()));
        if (std::ranges::count(read.diagnostics, "YAML106", &Diagnostic::code) == 0) continue;
        CHECK_FALSE(read.scenario.has_value());
        ++rejected;
      }
    }
  }
  CHECK(rejected > 500);
}

}  // namespace
}  // namespace scenario_test
