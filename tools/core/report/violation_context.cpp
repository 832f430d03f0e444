#include "tools/core/report/violation_context.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "checkers/core/codes.hpp"
#include "checkers/history/describe.hpp"
#include "sim/core/qualified_name.hpp"
#include "sim/faults/registry.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

sim::Time at(std::int64_t nanoseconds) { return sim::Time(sim::Duration(nanoseconds)); }

// Right-aligns a time so that the entries of a list line up: "   13.000 s  ".
std::string time_cell(sim::Time time) { return right_aligned(instant_text(time), 12) + "  "; }

const std::string kTimeIndent(14, ' ');  // Same width as a time cell.

std::string heal_verb_of(const std::string& kind) {
  const sim::FaultSpec* fault_spec = sim::find_fault(kind);
  return fault_spec == nullptr || fault_spec->heal_verb.empty()
             ? "ended"
             : std::string(fault_spec->heal_verb);
}

std::string fault_line(const Style& style, const sim::FaultRecord& fault,
                       const FaultAttribution* attribution) {
  constexpr std::size_t kNeedColumns = 12;
  const std::string text = fault_description(fault);
  if (attribution == nullptr) return hanging(time_cell(fault.began), text);
  constexpr std::array kLabels = {"needed", "either", "not needed", "undecided"};
  const std::string need =
      style.painted(attribution->need <= FaultNeed::alternative ? Tint::strong : Tint::dim,
                    kLabels[static_cast<std::size_t>(attribution->need)]);
  const std::size_t columns = terminal().columns - kNeedColumns;
  std::string out;
  std::string line = time_cell(fault.began);
  const std::size_t indent = columns_of(line);
  for (const std::string& part : wrapped(text, columns - indent)) {
    out += out.empty() ? padded(line + part, columns) + "  " + need + '\n'
                       : std::string(indent, ' ') + part + '\n';
  }
  return out;
}

const FaultAttribution* attribution_of(const std::vector<FaultAttribution>& attributions,
                                       const std::string& id) {
  const auto attribution =
      std::find_if(attributions.begin(), attributions.end(),
                   [&](const FaultAttribution& each) { return each.id == id; });
  return attribution == attributions.end() ? nullptr : &*attribution;
}

// Returns a description such as "n3 becomes leader of term 5".
std::string role_description(const RoleChange& change, const std::string& role_number) {
  if (change.role == kNoRole) return change.node + " loses its role";
  return change.node + " becomes " + role_text(change, role_number);
}

// Returns the least frequently taken role, which picks out leaders rather than candidates. Returns
// an empty string if no node ever changes its role.
std::string rarest_role(const std::vector<RoleChange>& roles) {
  std::set<std::string> nodes;
  for (const RoleChange& change : roles) nodes.insert(change.holder());
  std::vector<std::string> ranked = rarest_roles_first(roles);
  std::erase(ranked, kNoRole);
  return roles.size() == nodes.size() || ranked.empty() ? "" : ranked.front();
}

// Returns a description such as "c1  write x = 3, in doubt" or "c2  read x → 3, 0.596 s".
std::string operation_description(const Style& style, const checkers::History& history,
                                  const checkers::Operation& operation) {
  const auto& [client, invoked, returned, request, outcome, server] =
      operation_cells(style, history, operation);
  const bool is_answer = !is_transaction(operation) && checkers::has_returned_value(operation);
  std::string text = client + "  " + request + (is_answer ? " " : ", ") + outcome;
  const bool in_doubt = operation.is_info() || operation.is_pending();
  return in_doubt ? text : text + (is_answer ? ", " : " ") + returned;
}

// Returns true if the holder of `roles[index]` has no later role change up to `time`.
bool holds_at(const std::vector<RoleChange>& roles, std::size_t index, sim::Time time) {
  for (std::size_t i = index + 1; i < roles.size() && roles[i].time <= time; ++i) {
    if (roles[i].holder() == roles[index].holder()) return false;
  }
  return true;
}

// Returns the indices of the role changes worth printing: roles (such as leader) still held when
// the window opened, and all changes within the window. Changes to the initial role are omitted.
std::vector<std::size_t> relevant_roles(const std::vector<RoleChange>& roles, const Window& window,
                                        bool has_initial_role) {
  std::vector<std::size_t> relevant;
  for (std::size_t i = 0; i < roles.size() && roles[i].time <= window.end; ++i) {
    if (has_initial_role && sim::unqualified(roles[i].role) == sim::unqualified(roles.front().role))
      continue;
    if (roles[i].time >= window.begin || holds_at(roles, i, window.begin)) relevant.push_back(i);
  }
  return relevant;
}

// Returns the faults that began by `end` and affected a target. Adds the number of later faults to
// `*later`.
std::vector<const sim::FaultRecord*> faults_until(const RunResult& result, sim::Time end,
                                                  std::size_t* later) {
  std::vector<const sim::FaultRecord*> faults;
  for (const sim::FaultRecord& fault : result.faults) {
    if (fault.began > end) {
      ++*later;
    } else if (fault.affected_any_node) {
      faults.push_back(&fault);
    }
  }
  return faults;
}

}  // namespace

std::string fault_description(const sim::FaultRecord& fault) {
  const std::string& text = fault.report_text();
  if (!fault.ended) return text;
  return text + ", " + heal_verb_of(fault.kind) + ' ' + instant_text(*fault.ended);
}

std::size_t attributed_faults_max(const Scenario& scenario) {
  return scenario.server_traits().has_slow_runs ? 3 : 8;
}

std::string role_text(const RoleChange& change, const std::string& role_number) {
  // Terms start at 1, and an external program need not report one.
  if (role_number.empty() || (role_number == "term" && change.number == 0)) return change.role;
  return change.role + " of " + role_number + ' ' + std::to_string(change.number);
}

sim::Time instant_before_failure(const RunResult& result) {
  sim::Time end = result.failure ? result.failure->time : sim::Time{result.simulated};
  if (result.verdict == RunVerdict::violation && result.leading_check() != nullptr)
    end = window_of(result, *result.leading_check()).end;
  const bool has_failed = result.failure || result.verdict == RunVerdict::violation;
  return has_failed ? std::max(end - sim::Duration(1), sim::Time{}) : end;
}

std::optional<sim::Time> distant_cause_time(const RunResult& result, const CheckResult& check) {
  if (!check.report || check.report->witness.empty()) return std::nullopt;
  const checkers::Operation& first = result.history.operation(check.report->witness.front());
  const sim::Time ended = at(first.is_pending() ? first.invoked_ns : first.completed_ns);
  const bool is_distant = window_of(result, check).end - ended > std::chrono::seconds(5);
  return is_distant ? std::optional(ended) : std::nullopt;
}

std::string faults_text(const Style& style, const RunResult& result, const Window& window,
                        const std::vector<FaultAttribution>& attributions, std::size_t lines_max) {
  std::size_t later = 0;
  std::vector<const sim::FaultRecord*> faults = faults_until(result, window.end, &later);
  if (faults.empty()) return {};
  const auto is_needed = [&](const sim::FaultRecord* fault) {
    const FaultAttribution* attribution = attribution_of(attributions, fault->id);
    return attribution != nullptr && attribution->need <= FaultNeed::alternative;
  };
  const auto others = std::stable_partition(faults.begin(), faults.end(), is_needed);
  const std::size_t all = faults.size();

  if (all > lines_max) {  // Keep the faults closest to the violation.
    const auto excess = std::min<std::ptrdiff_t>(static_cast<std::ptrdiff_t>(all - lines_max),
                                                 faults.end() - others);
    faults.erase(others, others + excess);
  }
  const std::size_t shown = std::min(faults.size(), lines_max);
  std::string out =
      result.has_crashed() ? "  Faults near the failure:\n" : "  Faults near the violation:\n";
  for (std::size_t i = 0; i < shown; ++i) {
    out += fault_line(style, *faults[i], attribution_of(attributions, faults[i]->id));
  }
  std::string rest;
  // Includes faults that affected no target.
  const std::size_t omitted = result.faults.size() - later - shown;
  if (omitted != 0) rest = "and " + grouped(omitted) + " more";
  if (later != 0) rest += (rest.empty() ? "and " : ", ") + grouped(later) + " after it";
  if (!rest.empty()) out += hanging(kTimeIndent, rest);
  const auto explain = [&](FaultNeed need, const char* text) {
    if (std::ranges::contains(attributions, need, &FaultAttribution::need))
      out += hanging(kTimeIndent, text);
  };
  explain(FaultNeed::alternative, "either: any one of these faults can be removed, but not all");
  explain(FaultNeed::undecided,
          "undecided: without this fault, another failure ends the run first");
  return out;
}

std::string roles_text(const Scenario& scenario, const RunResult& result, const CheckResult& check,
                       const Window& window, std::size_t lines_max) {
  if (result.cluster.roles.empty()) return {};
  // An unmodified server has a role only when its log or a probe says so.
  std::vector<std::size_t> relevant =
      relevant_roles(result.cluster.roles, window, !scenario.server_traits().has_transport_events);
  if (relevant.size() > lines_max && scenario.server_traits().has_transport_events) {
    const std::string leading = rarest_role(result.cluster.roles);
    const auto is_other = [&](std::size_t i) {
      const std::string& role = result.cluster.roles[i].role;
      return role != leading && !std::ranges::contains(kLeadingRoles, role);
    };
    while (relevant.size() > lines_max && std::ranges::any_of(relevant, is_other))
      relevant.erase(std::ranges::find_if(relevant, is_other));
  }
  if (relevant.size() > lines_max) {
    relevant.erase(relevant.begin(), relevant.end() - static_cast<std::ptrdiff_t>(lines_max));
  }
  std::string out;
  for (const std::size_t i : relevant) {
    const RoleChange& change = result.cluster.roles[i];
    out += time_cell(change.time) + role_description(change, result.cluster.role_number) + '\n';
  }
  if (check.report && check.report->culprit) {
    const checkers::Operation& culprit = result.history.operation(*check.report->culprit);
    const std::string server(result.history.text(culprit.served_by));
    if (!server.empty() && !culprit.is_pending()) {
      out += time_cell(at(culprit.completed_ns)) + server + (!server.contains(',') ? "" : ",") +
             " returned the impossible result\n";
    }
  }
  return out.empty() ? out : "  What the nodes were doing:\n" + out;
}

std::string event_summary_text(const Style& style, const RunResult& result, const Window& window,
                               std::size_t lines_max) {
  std::vector<std::pair<sim::Time, std::string>> lines;
  for (const sim::FaultRecord& fault : result.faults) {
    if (fault.affected_any_node) lines.emplace_back(fault.began, fault_description(fault));
  }
  for (const checkers::Operation& operation : result.history.operations()) {
    lines.emplace_back(at(operation.invoked_ns),
                       operation_description(style, result.history, operation));
  }
  const std::string role = rarest_role(result.cluster.roles);
  for (const RoleChange& change : result.cluster.roles) {
    if (sim::unqualified(change.role) == sim::unqualified(role))
      lines.emplace_back(change.time, role_description(change, result.cluster.role_number));
  }
  std::erase_if(lines, [&](const auto& line) { return line.first > window.end; });
  std::ranges::stable_sort(lines, {}, &std::pair<sim::Time, std::string>::first);
  const std::size_t cut = lines.size() - std::min(lines.size(), lines_max);
  std::string out = lines.empty() ? "" : "  What happened:\n";
  if (cut != 0) out += hanging(kTimeIndent, grouped(cut) + " earlier events omitted");
  for (std::size_t i = cut; i < lines.size(); ++i) {
    out += hanging(time_cell(lines[i].first), lines[i].second);
  }
  return out;
}

std::string protocol_diagnostics_text(const std::vector<protocols::Diagnostic>& diagnostics,
                                      std::size_t lines_max) {
  std::string out;
  for (const protocols::Diagnostic& diagnostic : diagnostics) {
    if (!out.empty()) out += '\n';
    out += hanging("  ", diagnostic.title + ':');
    const bool is_verbatim = diagnostic.kind == SectionKind::log ||
                             diagnostic.kind == SectionKind::log_files ||
                             diagnostic.kind == SectionKind::test_output;
    for (std::size_t i = 0; i < std::min(diagnostic.lines.size(), lines_max); ++i) {
      const std::string& line = diagnostic.lines[i];
      const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
      out += (is_verbatim ? list_item_line : hanging)(std::string(4 + indent, ' '),
                                                      line.substr(indent));
    }
    if (diagnostic.lines.size() > lines_max) {
      out += "    and " + grouped(diagnostic.lines.size() - lines_max) + " more\n";
    }
  }
  return out;
}

std::string causes_text(const RunResult& result) {
  std::string out = result.trace.causes.empty() ? "" : "  What led to it:\n";
  for (auto event = result.trace.causes.rbegin(); event != result.trace.causes.rend(); ++event) {
    out += hanging("    ", sim::Trace::text(*event, {&result.node_names}));
  }
  return out;
}

}  // namespace ordeal::tools
