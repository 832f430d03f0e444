#include <filesystem>

#include "tools/core/report/test_case.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kAnnotationsMax = 10;  // GitHub's display limit per step.
// GitHub limits a summary to 1 MiB. The table and the reports get half each.
constexpr std::size_t kBytesMax = 500'000;

// Percent-encodes `text` for a workflow command. '%' and line breaks are always encoded; `reserved`
// lists additional delimiters to encode.
std::string in_command(std::string_view text, std::string_view reserved) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string out;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '%' || c == '\r' || c == '\n' || reserved.contains(c)) {
      out += {'%', kDigits[byte >> 4U], kDigits[byte & 15U]};
    } else {
      out += c;
    }
  }
  return out;
}

// The start of an annotation, in a form that an EscapingStream lets pass.
std::string error_command() { return std::string(verbatim_marker()) + "::error "; }

std::string property(std::string_view name, std::string_view value) {
  return std::string(name) + '=' + in_command(value, ":,");
}

// Escapes `text` for a Markdown table cell: removes line breaks and neutralizes Markdown syntax.
std::string in_table(std::string_view text) {
  std::string out;
  for (const char c : escaped(text)) {
    const bool is_markdown = std::string_view("\\`*_[]|~").find(c) != std::string_view::npos;
    out += is_markdown ? "&#" + std::to_string(c) + ';' : std::string(1, c == '\n' ? ' ' : c);
  }
  return out;
}

// Returns a label such as "PRP001 election-safety".
std::string kind_text(const SweepSummary::Kind& kind) {
  return kind.label() + (kind.key.code.empty() ? "" : ' ' + kind.key.name()) + kind.needs_text();
}

std::string annotation(const TestCase& test, const TestCase::Failure& failure) {
  // The runner converts the absolute path to a path within the repository.
  const std::filesystem::path file = std::filesystem::absolute(test.file).lexically_normal();
  std::string out = error_command() + property("file", file.string());
  if (failure.kind.line != 0) out += ',' + property("line", std::to_string(failure.kind.line));
  out += ',' + property("title", test.name + ": " + kind_text(failure.kind));
  return out + "::" +
         in_command(failure.kind.title + "\nin " + grouped(failure.kind.seeds) + " of " +
                        counted(test.seeds, "seed") + "\nagain: " + failure.rerun_command,
                    "") +
         '\n';
}

std::string row(const TestCase& test, const TestCase::Failure& failure) {
  return "| " + in_table(test.folder + '/' + test.name) + " | " +
         in_table(kind_text(failure.kind)) + "<br>" + in_table(failure.kind.title) + " | " +
         grouped(failure.kind.seeds) + " of " + grouped(test.seeds) + " | <code>" +
         in_table(failure.rerun_command) + "</code> |\n";
}

}  // namespace

std::string github_annotations(const TestCases& cases) {
  std::vector<std::string> all;
  for (const TestCase& test : cases) {
    for (const TestCase::Failure& failure : test.failures) {
      all.push_back(annotation(test, failure));
    }
  }
  if (all.size() > kAnnotationsMax) {
    const std::size_t more = all.size() - kAnnotationsMax + 1;
    all.resize(kAnnotationsMax - 1);
    all.push_back(error_command() + "title=and " + std::to_string(more) +
                  " more::the job's summary lists them all\n");
  }
  return joined(all, "");
}

std::string github_summary(const TestCases& cases) {
  std::size_t failed = 0;
  std::string rows;
  std::string pages;
  for (const TestCase& test : cases) {
    if (test.failures.empty()) continue;
    ++failed;
    for (const TestCase::Failure& failure : test.failures) {
      if (rows.size() < kBytesMax) rows += row(test, failure);
    }
    const std::string report_text =
        "\n<details><summary>" + escaped(without_line_feeds(test.name)) + "</summary>\n\n<pre>\n" +
        escaped(test.report_text) + "</pre>\n</details>\n";
    if (pages.size() + report_text.size() < kBytesMax) pages += report_text;
  }
  if (failed == 0) return {};
  return "### " + grouped(failed) + " of " + counted(cases.size(), "scenario") +
         " failed\n\n| scenario | failure | seeds | reproduce |\n|---|---|---|---|\n" + rows +
         pages;
}

}  // namespace ordeal::tools
