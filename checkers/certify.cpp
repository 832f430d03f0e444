#include "checkers/certify.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "checkers/verify/plain_object.hpp"
#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {
namespace {

using Verify = Verification (*)(const History&, const Claim&, const Certificate&);

Certification none(std::string why) {
  return {{}, {Verification::Outcome::kNotVerified, std::move(why)}};
}

Certification judged(Verify verify, const History& history, const Claim& claim,
                     Certificate certificate) {
  Verification verification = verify(history, claim, certificate);
  return {std::move(certificate), std::move(verification)};
}

Claim claim_of(const History& history, const CheckOptions& options, const Report& report) {
  Claim claim{report.checker, report.model, options.semantics, report.verdict, options.total};
  claim.switches.values = &history.values();
  return claim;
}

// For the checker to tell its proof, which it has not kept.
CheckOptions keeping_order(CheckOptions options, const Report& report) {
  options.keep_order = true;
  options.model = report.model;
  return options;
}

std::vector<std::vector<OperationId>> orders_of(const Report& report) {
  if (report.proof) return report.proof->orders;
  std::vector<std::vector<OperationId>> orders;
  for (const KeyReport& key : report.keys) orders.push_back(key.order);
  return orders;
}

// The witness, without what never happened (it is there for the words).
Certificate witness_of(const History& history, const Report& report, const Claim& claim,
                       const ModelRow& model) {
  Certificate certificate;
  certificate.until = 0;
  for (const OperationId id : report.witness) {
    const Operation& operation = history.operation(id);
    const Part part = model.part(operation, claim.switches);
    const bool says_nothing = part == Part::kOptional && model.read_only(operation, claim.switches);
    if (part == Part::kNone || says_nothing) continue;
    certificate.part.push_back(id);
    if (part == Part::kRequired) {
      certificate.until = std::max(certificate.until, operation.complete_event);
    }
  }
  return certificate;
}

// The witness with what else the verifier wants to see because it could explain a member.
Certification of_part(const History& history, const Report& report, const Claim& claim,
                      const ModelRow& model) {
  Certificate certificate = witness_of(history, report, claim, model);
  // Of a counter most can be added up.
  const bool adds_up = model.name == "counter";
  while (certificate.part.size() <= kPartMax || adds_up) {
    const auto missing = missing_from_part(history, claim, certificate);
    if (missing.empty()) {
      return judged(&verify_linearizability, history, claim, std::move(certificate));
    }
    std::vector<OperationId> whole;
    std::ranges::set_union(certificate.part, missing, std::back_inserter(whole));
    certificate.part = std::move(whole);
  }
  return none("the operations that fail alone are too many to try all their orders");
}

// Verifies a verdict on single objects: linearizability, or sequential consistency.
Certification of_objects(const History& history, const Report& report, const Claim& claim,
                         const ModelRow& model) {
  const bool is_sequential = report.checker == "sequential-consistency";
  const Verify verify = is_sequential ? &verify_sequential_consistency : &verify_linearizability;
  Certificate certificate;
  if (report.verdict == Verdict::kValid) {
    certificate.orders = orders_of(report);
  } else if (is_sequential) {
    certificate.part = witness_of(history, report, claim, model).part;
  } else {
    return of_part(history, report, claim, model);
  }
  return judged(verify, history, claim, std::move(certificate));
}

}  // namespace

Certification certify(const History& history, const CheckOptions& options, const Report& report) {
  Judge judge(history, options);
  return certify(judge, report);
}

Certification certify(Judge& judge, const Report& report) {
  const History& history = judge.history();
  if (report.verdict == Verdict::kUnknown) return none("there is no verdict");
  const ModelRow* model = find_model(report.model);
  const bool is_of_objects =
      model != nullptr &&
      (report.checker == "linearizable" ||
       (report.checker == "sequential-consistency" && report.keys.front().method == "search"));
  const bool needs_proof = !report.proof && (!is_of_objects || report.verdict == Verdict::kValid);
  if (needs_proof && !judge.options().keep_order) {
    const CheckOptions keeping = keeping_order(judge.options(), report);
    return certify(history, keeping, judge.ask(*find_checker(report.checker), keeping));
  }
  const Claim claim = claim_of(history, judge.options(), report);
  // The verifier does not know the operations of a caller's own model.
  const bool is_own = PlainRules(history, report.model, {}).shape() == PlainRules::Shape::kUnknown;
  if (is_of_objects && is_own) {
    return certify_by_model(history, judge.options(), report, *model);
  }
  if (is_of_objects) return of_objects(history, report, claim, *model);
  if (!report.proof) return none("no proof of it was found");
  return judged(&verify_proof, history, claim, *report.proof);
}

Certification certify_by_model(const History& history, const CheckOptions& options,
                               const Report& report, const ModelRow& model) {
  if (report.verdict == Verdict::kValid && !options.keep_order) {
    const CheckOptions keeping = keeping_order(options, report);
    return certify_by_model(history, keeping, find_checker(report.checker)->check(history, keeping),
                            model);
  }
  const Claim claim = claim_of(history, options, report);
  const Semantics& switches = claim.switches;
  const auto part = [&](OperationId id) { return model.part(history.operation(id), switches); };
  OwnModel own;
  own.can_do = [&](std::span<const OperationId> order) {
    return model.replay(history.operations(), order, switches, history.values()).has_value();
  };
  own.must_happen = [&](OperationId id) { return part(id) == Part::kRequired; };
  own.may_happen = [&](OperationId id) { return part(id) != Part::kNone; };
  own.changes = [&](OperationId id) { return !model.read_only(history.operation(id), switches); };
  Certificate certificate;
  if (report.verdict == Verdict::kValid) {
    certificate.orders = orders_of(report);
    return {certificate, verify_own_model(history, claim, certificate, own)};
  }
  certificate = witness_of(history, report, claim, model);
  // The model need not say who may have seen whom: then all that changed anything until then.
  const bool is_sequential = report.checker == "sequential-consistency";
  std::set<OperationId> whole(certificate.part.begin(), certificate.part.end());
  std::set<KeyId> keys;
  for (const OperationId id : certificate.part) keys.insert(history.operation(id).key);
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& other = history.operation(id);
    const bool is_late = !is_sequential && other.invoke_event >= certificate.until;
    const bool matters = keys.contains(other.key) && !is_late && own.may_happen(id);
    if (matters && own.changes(id)) whole.insert(id);
  }
  certificate.part.assign(whole.begin(), whole.end());
  return {certificate, verify_own_model(history, claim, certificate, own)};
}

}  // namespace ordeal::checkers
