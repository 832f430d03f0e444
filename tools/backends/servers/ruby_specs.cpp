// Describes RSpec and Minitest; see runner_specs.hpp. Their plugin reports the runs themselves.

#include "tools/backends/servers/runner_specs.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kRspecProgress = "/rspec/core/formatters/progress_formatter",
                           kRspecDocumentation = "/rspec/core/formatters/documentation_formatter",
                           kMinitestAutorun = "/minitest/autorun",
                           kRubyPluginFile = "/ruby/ordeal.rb";

// Their formats differ in whether they mark a failure at once.
bool lacks_ruby_plugin(const RunnerFacts& facts) {
  return !facts.libraries.contains(kRubyPluginFile);
}

// Rake loads RSpec too, but no formatter.
bool has_rspec_begun_run(const RunnerFacts& facts) {
  return (facts.libraries.contains(kRspecProgress) ||
          facts.libraries.contains(kRspecDocumentation)) &&
         !facts.has_created_file && (facts.is_observed || !facts.output.empty());
}

// Minitest flushes its heading with the first mark.
bool has_minitest_begun_run(const RunnerFacts& facts) {
  if (facts.output.empty())
    return facts.is_observed && !facts.has_created_file &&
           facts.libraries.contains(kMinitestAutorun);
  return facts.output.contains("\n# Running:\n");
}

}  // namespace

const RunnerSpec& rspec_spec() {
  static const RunnerSpec spec{
      .command = "rspec",
      .libraries = {"/rspec/core/"},
      .mode_libraries = {kRspecProgress, kRspecDocumentation, kRubyPluginFile},
      .mark = LogPattern("^F$| \\(FAILED - [0-9]+\\)\n?$"),
      .summary = LogPattern("^[0-9]+ examples?, [0-9]+ failure"),
      .has_begun_run = has_rspec_begun_run,
      .withholds_results = lacks_ruby_plugin};
  return spec;
}

const RunnerSpec& minitest_spec() {
  static const RunnerSpec spec{.libraries = {"/lib/minitest"},
                               .mode_libraries = {kMinitestAutorun},
                               .mark = LogPattern("(^|\n)[FE]$"),
                               .summary = LogPattern("^[0-9]+ (runs|tests), [0-9]+ assertions"),
                               .has_begun_run = has_minitest_begun_run,
                               .withholds_results = lacks_ruby_plugin};
  return spec;
}

}  // namespace ordeal::tools
