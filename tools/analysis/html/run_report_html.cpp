#include "tools/analysis/html/run_report_html.hpp"

#include <algorithm>
#include <optional>

#include "tools/analysis/html/charts.hpp"
#include "tools/analysis/html/explanation_html.hpp"
#include "tools/analysis/html/history_report.hpp"
#include "tools/analysis/html/html_page.hpp"
#include "tools/analysis/html/load_explanation.hpp"
#include "tools/analysis/html/sequence_diagram.hpp"
#include "tools/analysis/html/space_time_text.hpp"
#include "tools/analysis/html/violation_summary.hpp"
#include "tools/analysis/shrink/counterexample_text.hpp"
#include "tools/core/report/headline.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

// Returns the verdict whose sign and colors a run with this verdict gets.
checkers::Verdict look_of(RunVerdict verdict) {
  if (verdict == RunVerdict::pass) return checkers::Verdict::valid;
  return verdict == RunVerdict::violation ? checkers::Verdict::invalid : checkers::Verdict::unknown;
}

std::string facts_of(const RunHtmlInput& run) {
  const SpaceTime& drawn = run.space_time;
  std::vector<std::string> facts = {simulated_text(run.record.simulated_ns) + " simulated",
                                    counted(run.record.operations, "operation"),
                                    counted(run.record.faults.size(), "fault")};
  const std::string events = counted(run.result.trace.event_count, "event");
  facts.push_back(drawn.kept() == drawn.all()
                      ? events
                      : "the diagram shows the " + grouped(drawn.kept()) + " of " + events +
                            " around the point of interest");
  facts.push_back("trace " + short_digest(run.record.digest));
  return facts_paragraph(facts);
}

// Returns the outcome of each check, with its evidence.
std::string checks_of(const RunResult& result) {
  std::vector<std::string> facts;
  for (const CheckResult& check : result.checks) {
    if (check.is_about_run) continue;
    facts.push_back(check.name + ": " + evaluation_text(check.evaluation()));
    if (check.evaluation() == Evaluation::held)
      facts.back() += " (" + counted(check.evidence, "observation") + ')';
  }
  return facts_paragraph(facts, attribute("aria-label", "checks"));
}

constexpr std::string_view kSpaceTime = R"html(<div class="live">
<div class="tools"><button data-key="m">the moment that matters <b>m</b></button>
<button data-key="p" aria-label="previous event">&#8592; <b>p</b></button>
<button data-key="n" aria-label="next event">&#8594; <b>n</b></button>
<button data-key="-" aria-label="zoom out">&#8722;</button>
<button data-key="+" aria-label="zoom in">+</button>
<input type="search" placeholder="search  /" aria-label="search events; Enter goes to the next"/>
<label><input type="checkbox" class="only"/> only what could have influenced it</label></div>
<div class="frame"><div class="lane-names"></div>
<div class="view" tabindex="0" role="application" aria-label="messages between clients and nodes">
<div><canvas></canvas></div></div></div>
<div class="tools signs" aria-label="legend"></div>
<div class="tools types" aria-label="message types"></div>
<div class="panel" aria-live="polite"></div></div>
)html";

FailedRun explained_run(const RunHtmlInput& run) {
  if (run.minimal_run != nullptr) return *run.minimal_run;
  return {run.scenario, run.result, run.record, run.space_time, run.losses};
}

// Returns the first screen of a failed run. All of it describes `explained_run(run)`, except for
// the replay command.
std::string explanation_section(const RunHtmlInput& run) {
  const FailedRun explained = explained_run(run);
  const Explanation explanation = explanation_of(explained);
  constexpr std::size_t kHeadlineColumns = 105;  // The last step has more of the title.
  std::string out =
      text_element("p", "lead", headline_of(explanation.title, kHeadlineColumns).text);
  if (explanation.cycle.empty())
    out += text_element("p", "brief", violation_summary(explained.record));
  out += "<div class=\"actions\">";
  if (run.minimal_run != nullptr) {
    out += "<span>" + counterexample_heading(*run.counterexample) + "</span> ";
  }
  out += "<a href=\"#original\">" + std::string(run.minimal_run ? "Original" : "Complete") +
         " run (" + counted(run.result.trace.event_count, "event") + ")</a> " +
         text_element("code", "command", run.replay) + "</div>\n";
  if (violated_load_check(run.result) != nullptr)
    return out + load_explanation_html({"", run.scenario, run.result, run.counts}, run.record);
  return out + explanation_html(explanation, run.scenario.name + ".svg");
}

// Returns the summary of the original run: its failure, if any, and the replay command.
std::string summary_section(const RunHtmlInput& run) {
  return text_element("p", "lead", run.record.title) +
         text_element("p", "brief", violation_summary(run.record)) +
         text_element("p", "command", run.replay) + facts_of(run);
}

std::string space_time_of(const RunHtmlInput& run) {
  constexpr const char* kTitle = "The last messages before the point of interest";
  const Explanation last =
      last_messages(run.space_time, run.result.node_names, run.scenario.nodes.size());
  return "<div id=\"space-time\">\n<div class=\"still\">" +
         (last.rows.empty() ? "" : sequence_diagram(last, 720, "last", kTitle)) + "</div>\n" +
         std::string(kSpaceTime) + "</div>\n";
}

// Returns the log of each program, collapsed. Only the end of a long log is included.
std::string logs_section(const RunResult& result) {
  constexpr std::size_t kBytesMax = 100'000;
  std::string out;
  for (const protocols::NodeLog& log : result.protocol.logs) {
    if (log.text.empty()) continue;
    const std::string text =
        log.text.size() <= kBytesMax
            ? log.text
            : "...\n" + log.text.substr(log.text.find('\n', log.text.size() - kBytesMax) + 1);
    out += "<details><summary>" + escaped(log.node) + "</summary><pre class=\"reading\">" +
           escaped(text) + "</pre></details>\n";
  }
  return out.empty() ? out : "<section><h2>Logs</h2>\n" + out + "</section>\n";
}

// Returns a history diagram for each checker that found a violation.
std::string operations_of(const RunHtmlInput& run) {
  HistoryDiagramInput diagram{
      run.scenario.name + ", seed " + std::to_string(run.record.seed), "run", {}};
  for (const CheckResult& check : run.result.checks) {
    if (check.report && check.verdict == RunVerdict::violation) {
      diagram.verdicts.push_back({run.result.history, *check.report, nullptr});
    }
  }
  return history_report_sections(diagram);
}

}  // namespace

FocusPoint focus_point(const Scenario& scenario, const RunResult& result) {
  const CheckResult* check = result.leading_check();
  if (result.failure) return {result.failure->time, result.failure->event};
  if (check == nullptr || check->verdict != RunVerdict::violation) return {};
  if (violated_load_check(result) != nullptr) {
    if (const auto time = degradation_time(scenario, result)) return {*time};
  }
  if (result.determinism == protocols::Determinism::same_machine) {
    if (const auto time = distant_cause_time(result, *check)) return {*time};
  }
  FocusPoint focus{window_of(result, *check).end};
  if (check->property) focus.event = check->property->first_violation().event;
  if (check->report && check->report->culprit) {
    const checkers::Operation& culprit = result.history.operation(*check->report->culprit);
    const auto lane = std::ranges::find(result.node_names, client_of(result.history, culprit));
    if (lane != result.node_names.end()) {
      focus.node.value = static_cast<std::uint32_t>(lane - result.node_names.begin());
    }
  }
  return focus;
}

std::string run_report_html(const RunHtmlInput& run) {
  const checkers::Verdict look = look_of(run.record.verdict);
  const std::string title = run.scenario.name + ": " + run_verdict_text(run.record.verdict);
  const std::string seed = "seed " + std::to_string(run.record.seed);
  std::string out = verdict_heading(look, title, seed);
  if (is_explainable(explained_run(run))) {
    out += explanation_section(run);
    if (run.counterexample != nullptr)
      out += text_element("pre", "reading", counterexample_text(*run.counterexample));
    out += "</section>\n<section" + attribute("class", checkers::verdict_name(look)) +
           " id=\"original\">\n<h2>" + (run.minimal_run != nullptr ? "Original" : "Complete") +
           " run</h2>\n";
  }
  out += summary_section(run) + space_time_of(run) + checks_of(run.result) + "</section>\n";
  out += operations_of(run) + charts_section({{"", run.scenario, run.result, run.counts}});
  out += logs_section(run.result);
  out += "<section><h2>Text report</h2>\n<pre class=\"reading\">" + escaped(run.report) +
         "</pre></section>\n<script type=\"application/json\" id=\"run\">" +
         run.space_time.data(run.scenario, run.spec, run.result) + "</script>\n";
  return html_document(title + ", " + seed, out,
                       std::string(kSpaceTimeStyle) + std::string(kSequenceStyle),
                       kSpaceTimeScript);
}

std::optional<std::string> run_report_svg(const RunHtmlInput& run) {
  const FailedRun explained = explained_run(run);
  if (!is_explainable(explained)) return std::nullopt;
  return sequence_diagram_file(explanation_of(explained));
}

}  // namespace ordeal::tools
