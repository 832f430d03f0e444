#include "checkers/workloads/workload_check.hpp"

#include <memory>
#include <numeric>
#include <utility>

#include "checkers/history/evidence.hpp"
#include "checkers/verify/certificate.hpp"

namespace ordeal::checkers {

bool is_unsupported_number(const History& history, Value value) {
  std::string_view text = value.is_string() ? history.values().text_of(value) : "";
  if (text.starts_with('-')) text.remove_prefix(1);
  return !text.empty() && text[0] >= '0' && text[0] <= '9' &&
         text.find_first_not_of("0123456789.eE+-/M") == text.npos &&
         std::ranges::count(text, '.') <= 1;
}

bool has_only(const History& history, OperationTest test) {
  const auto passes = [&](const Operation& operation) { return test(history, operation); };
  return !history.operations().empty() && std::ranges::all_of(history.operations(), passes);
}

bool has_any(const History& history, Function function) {
  const auto all = history.operations();
  return std::ranges::find(all, function, &Operation::function) != all.end();
}

WorkloadCheck::WorkloadCheck(const History& history, const CheckOptions& options,
                             WorkloadRules rules)
    : history_(history), options_(options), method_(rules.method) {
  report_.checker = rules.checker;
  for (const std::string_view code : rules.codes) kinds_.push_back({code});
  if (!rules.real_time_text.empty() && !history.has_real_time()) {
    refuse("the history has no real-time order: " + std::string(rules.real_time_text));
  }
  for (OperationId id = 0; id < history.operations().size() && !is_refused(); ++id) {
    const Operation& other = operation(id);
    if (rules.has(history, other)) continue;
    const bool is_informative =
        other.is_ok() && !other.output.is_nil() && other.function != Function::txn;
    refuse(std::string(rules.has_text) + ", but not " + operation_text(history, other) +
           (is_informative ? " -> " + short_text(history, other.output) : "") + " (operation " +
           std::to_string(id) + ')');
  }
}

void WorkloadCheck::refuse(const std::string& why) {
  if (!is_refused()) report_.refusal = why;
  report_.verdict = Verdict::unknown;
}

void WorkloadCheck::choose_model(std::string_view usual,
                                 std::initializer_list<std::string_view> models) {
  report_.model = options_.model.empty() ? usual : options_.model;
  if (options_.model.empty() || std::ranges::count(models, options_.model) > 0) return;
  std::string why = "no model is called \"" + options_.model + "\"; models:";
  for (const std::string_view model : models) (why += ' ') += model;
  refuse(why);
}

WorkloadCheck::Ids WorkloadCheck::ids() const {
  Ids all(is_refused() ? 0 : history_.operations().size());
  std::iota(all.begin(), all.end(), OperationId{0});
  return all;
}

void WorkloadCheck::check_each_key(const std::function<void(const Ids&)>& evaluate) {
  is_by_key_ = true;
  if (is_refused()) return;
  for (const Ids& ids : history_.by_key()) {
    KeyReport& key_report = report_.keys.emplace_back();
    key_report.key = history_.key_text(operation(ids.front()).key);
    key_report.method = method_;
    key_report.operations = ids.size();
    for (const OperationId id : ids) key_report.in_doubt += operation(id).is_info();
    evaluate(ids);
  }
}

void WorkloadCheck::each_event(const Ids& ids,
                               const std::function<void(OperationId, bool)>& visit) const {
  std::vector<std::pair<EventNumber, OperationId>> events;
  for (const OperationId id : ids) {
    events.emplace_back(operation(id).invoke_event, id);
    if (operation(id).is_ok()) events.emplace_back(operation(id).complete_event, id);
  }
  std::sort(events.begin(), events.end());
  for (const auto& [event, id] : events) visit(id, event == operation(id).invoke_event);
}

void WorkloadCheck::found(std::string_view code, const std::function<Occurrence()>& describe) {
  Kind& kind = kind_of(code);
  if (kind.count++ == 0) kind.first = describe();
  if (is_by_key_ && kind.is_forbidden) report_.keys.back().verdict = Verdict::invalid;
}

void WorkloadCheck::found(std::string_view code, Ids operations, std::vector<Sentence> reasons) {
  found(code, [&] { return Occurrence{code, std::move(operations), std::move(reasons)}; });
}

Report WorkloadCheck::finish(const std::string& missing, const std::string& details) {
  if (is_refused()) {
    report_.evidence.clear();
    report_.switches.clear();
    return std::move(report_);
  }
  const auto own_evidence = std::exchange(report_.evidence, {});
  count_evidence(history_, report_);
  report_.evidence.insert(report_.evidence.end(), own_evidence.begin(), own_evidence.end());
  for (const Kind& kind : kinds_) {
    if (kind.count == 0) continue;
    const CodeSpec& spec = code_spec(kind.code);
    report_.anomalies.push_back({std::string(spec.name),
                                 std::string(spec.code),
                                 std::string(spec.title),
                                 kind.count,
                                 kind.is_forbidden,
                                 kind.first.operations,
                                 {},
                                 kind.first.steps});
    for (const Sentence& reason : kind.first.reasons)
      report_.anomalies.back().reasons.push_back(reason.text);
    if (!kind.is_forbidden || report_.verdict == Verdict::invalid) continue;
    report_occurrence(history_, kind.first, report_);
    report_.witness_is_minimal = true;
  }
  if (!missing.empty() && report_.verdict == Verdict::valid) {
    report_.verdict = Verdict::unknown;
    report_.warnings.insert(report_.warnings.begin(),
                            Warning::of(kTooLittleEvidence, missing, details));
  }
  if (!missed_violation_.empty() && report_.verdict == Verdict::valid) {
    report_.warnings.push_back(Warning::of("EVD050", "only necessary conditions were checked",
                                           std::string(missed_violation_)));
  }
  if (!is_by_key_) report_.keys.push_back(whole_history_report(history_, report_, method_));
  // The certificate needs no extra work: the verifier rechecks the definition and, for a violation,
  // the witness.
  if (report_.verdict != Verdict::unknown) {
    Certificate proof;
    proof.part = report_.witness;
    report_.proof = std::make_shared<const Certificate>(std::move(proof));
  }
  return std::move(report_);
}

bool WorkloadCheck::has_learned(const Operation& read) const {
  return read.is_ok() &&
         (!read.output.is_nil() || options_.semantics.nil_read != NilRead::matches_anything);
}

bool WorkloadCheck::may_have_happened(const Operation& operation) const {
  return !operation.is_fail() || options_.semantics.fail == FailMeaning::in_doubt;
}

std::string WorkloadCheck::process_label(OperationId id) const {
  return "operation " + std::to_string(id) + " by " + history_.process_text(operation(id).process);
}

// An operation with an unknown outcome would overlap all later ones, so it is left out.
void WorkloadCheck::add_races(
    Occurrence& shown, std::optional<OperationId> good,
    const std::function<Fit(const Operation&, const Operation&)>& fit) const {
  constexpr std::size_t kCandidatesMax = 1000, kPairsMax = 2;
  if (!history_.has_real_time()) return;
  const Operation& wrong = operation(shown.operations.front());
  Ids candidates;  // The latest first.
  for (auto id = static_cast<OperationId>(history_.operations().size());
       id-- > 0 && candidates.size() < kCandidatesMax;) {
    const Operation& each = operation(id);
    if (each.is_ok() && each.key == wrong.key && each.invoke_event < wrong.complete_event &&
        (!good || each.complete_event > operation(*good).invoke_event))
      candidates.push_back(id);
  }
  std::vector<std::pair<OperationId, OperationId>> pairs;
  Fit best = Fit::possible;
  for (auto later = candidates.begin(); later != candidates.end(); ++later) {
    for (auto earlier = later + 1; earlier != candidates.end(); ++earlier) {
      if (operation(*later).invoke_event > operation(*earlier).complete_event) continue;
      const Fit own = fit(operation(*earlier), operation(*later));
      if (own < best) continue;
      if (own > best) pairs.clear();
      best = own;
      pairs.emplace_back(*earlier, *later);
    }
  }
  if (pairs.empty()) return;
  Sentence hint(best == Fit::possible ? "A possible cause: " : "A likely cause: ");
  if (good && std::ranges::count(shown.operations, *good) != 0)
    hint = hint + "after " + text(*good) + ", which was right, ";
  for (std::size_t i = std::min(pairs.size(), kPairsMax); i-- > 0;) {
    const auto [earlier, later] = pairs[i];
    shown.operations.insert(shown.operations.end(), {earlier, later});
    hint = hint + text(earlier) + " overlapped " + text(later) + (i > 0 ? ", and " : "");
  }
  const std::size_t others = pairs.size() - std::min(pairs.size(), kPairsMax);
  shown.reasons.push_back(
      hint + (others == 0 ? "." : ". So did " + count_text(others, "earlier pair") + '.'));
}

}  // namespace ordeal::checkers
