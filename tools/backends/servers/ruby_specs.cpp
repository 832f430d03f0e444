// Describes RSpec and Minitest; see runner_specs.hpp.

#include <cstdint>

#include "tools/backends/servers/ruby_runners.hpp"
#include "tools/backends/servers/runner_specs.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kRspecFormatter = "/rspec/core/formatters/base_formatter",
                           kRspecTextFormatter = "/rspec/core/formatters/base_text",
                           kRspecProgress = "/rspec/core/formatters/progress_formatter",
                           kRspecDocumentation = "/rspec/core/formatters/documentation_formatter",
                           kMinitestAutorun = "/minitest/autorun",
                           kMinitestReporters = "/minitest/reporters";

// A formatter that writes to a file replaces the one on the standard output. The format
// `documentation` begins with an empty line. Rake loads RSpec too, but no formatter.
bool does_rspec_withhold(const RunnerFacts& facts) {
  const bool has_progress =
      facts.has_written_dot || ('\n' + facts.output).find("\n\n") != std::string::npos;
  if (facts.libraries.contains(kRspecTextFormatter)) return facts.has_created_file && !has_progress;
  return facts.libraries.contains(kRspecFormatter);
}

bool has_rspec_begun_run(const RunnerFacts& facts) {
  return (facts.libraries.contains(kRspecProgress) ||
          facts.libraries.contains(kRspecDocumentation)) &&
         !does_rspec_withhold(facts) && (facts.is_observed || !facts.output.empty());
}

// RSpec prints its summary even if an example exits, and counts that example.
bool has_rspec_lost_test(const RunnerFacts& facts) {
  const bool is_outline = facts.libraries.contains(kRspecDocumentation);
  if (is_outline == facts.libraries.contains(kRspecProgress)) return false;
  const std::string output = without_colors(facts.output);
  const std::uint64_t shown = is_outline ? count_possible_examples(output) : facts.possible_marks;
  return (shown > 0 || !facts.has_created_file) &&
         output.find('\n' + std::to_string(shown + 1) + " example") != output.npos;
}

bool is_rspec_dry_run(const RunnerFacts& facts) {
  static const LogPattern option("(^|\n)([^#\n]* )?--dry-run[ \n]");
  return options_of(facts.program, "SPEC_OPTS").find(" --dry-run ") != std::string::npos ||
         option.match(contents_of(facts, {".rspec", ".rspec-local"}));
}

// Minitest flushes its heading with the first mark.
bool has_minitest_begun_run(const RunnerFacts& facts) {
  if (facts.output.empty())
    return facts.is_observed && !facts.has_created_file &&
           facts.libraries.contains(kMinitestAutorun);
  return facts.output.find("\n# Running:\n") != facts.output.npos;
}

// The reporters of the gem minitest-reporters do not flush their output.
bool does_minitest_withhold(const RunnerFacts& facts) {
  return facts.libraries.contains(kMinitestReporters);
}

}  // namespace

const RunnerSpec& rspec_spec() {
  static const RunnerSpec spec{
      .command = "rspec",
      .libraries = {"/rspec/core/"},
      .mode_libraries = {kRspecFormatter, kRspecTextFormatter, kRspecProgress, kRspecDocumentation},
      .mark = LogPattern("^F$| \\(FAILED - [0-9]+\\)\n?$"),
      .summary = LogPattern("^[0-9]+ examples?, [0-9]+ failure"),
      .count = LogPattern("^([0-9]+) examples?, [0-9]+ failure"),
      .reports_filter = true,
      .has_begun_run = has_rspec_begun_run,
      .has_lost_test = has_rspec_lost_test,
      .is_dry_run = is_rspec_dry_run,
      .withholds_results = does_rspec_withhold};
  return spec;
}

const RunnerSpec& minitest_spec() {
  static const RunnerSpec spec{.libraries = {"/lib/minitest"},
                               .mode_libraries = {kMinitestAutorun, kMinitestReporters},
                               .mark = LogPattern("(^|\n)[FE]$"),
                               .summary = LogPattern("^[0-9]+ (runs|tests), [0-9]+ assertions"),
                               .count = LogPattern("^([0-9]+) (runs|tests), [0-9]+ assertions"),
                               .has_begun_run = has_minitest_begun_run,
                               .withholds_results = does_minitest_withhold};
  return spec;
}

}  // namespace ordeal::tools
