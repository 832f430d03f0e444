#include "tools/analysis/html/reason_references.hpp"

#include <algorithm>
#include <set>

namespace ordeal::tools {
namespace {

using checkers::Mention;
using At = Mention::At;

// Returns the distinct mentions of the witness. A time takes the place of its operation's name.
std::vector<Mention> witness_mentions(const checkers::Report& report) {
  std::set<Mention> distinct;
  for (const Mention& each : report.mentions) {
    if (std::ranges::binary_search(report.witness, each.id)) distinct.insert(each);
  }
  for (const Mention& each : report.mentions) {
    if (each.at != At::operation) distinct.erase({each.reason, each.id, At::operation});
  }
  return {distinct.begin(), distinct.end()};
}

// Adds a real-time edge if the reason mentions exactly one completion and one later invocation of
// another operation.
void add_real_time_edge(const checkers::History& history, std::size_t reason,
                        ReasonReferences& found) {
  std::map<At, std::vector<checkers::OperationId>> ids;
  for (const Mention& each : found.mentions) {
    if (each.reason == reason) ids[each.at].push_back(each.id);
  }
  if (ids[At::completion].size() != 1 || ids[At::invocation].size() != 1) return;
  const checkers::OperationId from = ids[At::completion][0], to = ids[At::invocation][0];
  if (history.operation(from).complete_event > history.operation(to).invoke_event) return;
  const auto is_known = [&](const Precedence& each) { return each.from == from && each.to == to; };
  if (from == to || std::ranges::any_of(found.precedences, is_known)) return;
  found.precedences.push_back({from, to, checkers::Dependency::realtime, "", reason + 1, false});
}

}  // namespace

ReasonReferences find_references(const CheckedHistory& evaluated) {
  const checkers::Report& report = evaluated.report;
  ReasonReferences found;
  for (std::size_t i = 0; i < report.named.size(); ++i) {
    found.names.emplace(report.named[i], "T" + std::to_string(i + 1));
  }
  for (const auto& [reason, step, key] : report.steps) {
    found.precedences.push_back({step.from, step.to, step.kind, key, reason + 1, true});
  }
  found.mentions = witness_mentions(report);
  for (std::size_t i = 0; i < report.reasons.size(); ++i) {
    add_real_time_edge(evaluated.history, i, found);
  }
  return found;
}

std::string kind_text(const Precedence& precedence) {
  const std::string name(checkers::dependency_name(precedence.kind));
  return precedence.key.empty() ? name : name + ' ' + precedence.key;
}

}  // namespace ordeal::tools
