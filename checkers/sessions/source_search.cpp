#include "checkers/sessions/source_search.hpp"

#include <algorithm>
#include <map>
#include <numeric>

#include "checkers/core/codes.hpp"
#include "checkers/core/minimize_operations.hpp"
#include "checkers/core/stop.hpp"
#include "checkers/graphs/order_solver.hpp"
#include "checkers/history/describe.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::uint64_t kStepsOfLook = 8;  // steps charged per operation visited
constexpr std::size_t kShrunkMax = 64;     // larger violations become clauses unshrunk
constexpr std::size_t kCasesShown = 8;

// Explains a read of a value that no operation can have written, which violates every model.
Occurrence explain_unwritten(const SessionSources& sources, OperationId id) {
  const History& history = sources.history();
  const Operation& read = history.operation(id);
  const Sentence seen =
      Sentence(opening_text(history, read), id) +
      (read.function == Function::cas ? " succeeded."
                                      : " returned " + history.value_text(read.output) + '.');
  const OperationId failed = sources.failed_write(id);
  if (failed == kNoNode) {
    return {kUnwrittenRegister,
            {id},
            {seen, "No operation wrote that value, and it is not the initial value."}};
  }
  return {kFailedRegister,
          {id, failed},
          {seen, "The only write of that value failed: " +
                     Sentence(subject_text(history, history.operation(failed)), failed) + '.'}};
}

SessionResult result_of_assignment(const SessionSources& sources, const SessionTable& table,
                                   const SessionQuery& query) {
  SessionResult decision = table.unwritten() == kNoNode
                               ? query.decide(table, query)
                               : SessionResult{explain_unwritten(sources, table.unwritten())};
  if (decision.violation) table.add_observers(decision.violation->operations);
  decision.steps += (table.members().size() + 1) * kStepsOfLook;
  return decision;
}

// Returns the positions of the members that have several possible sources.
std::vector<std::uint32_t> ambiguous_among(const SessionSources& sources,
                                           const std::vector<SessionMember>& members) {
  std::vector<std::uint32_t> positions;
  for (std::uint32_t at = 0; at < members.size(); ++at) {
    if (sources.is_ambiguous(members[at])) positions.push_back(at);
  }
  return positions;
}

// Implements `search_sources()`. The solver's node ids are positions in `members_`.
class SourceSearch {
 public:
  SourceSearch(const SessionSources& sources, std::vector<SessionMember> members,
               const SessionQuery& query)
      : sources_(sources),
        members_(std::move(members)),
        query_(query),
        ambiguous_(ambiguous_among(sources, members_)) {}

  SourceOutcome run() {
    // The unambiguous reads alone may already violate the model.
    std::vector<SessionMember> certain = members_;
    for (const std::uint32_t at : ambiguous_) certain[at].source = kUnknownSource;
    SessionResult first = evaluate_assignment(certain, true);
    if (first.violation) return {.decision = first, .core = ascending(first.violation->operations)};
    if (first.is_undecided) return {BudgetKind::steps};
    if (ambiguous_.empty()) return {.decision = std::move(first)};
    std::vector<NodeId> line(members_.size());
    std::iota(line.begin(), line.end(), NodeId{0});
    OrderSolver solver(line);
    solver.begin();
    SourceOutcome outcome = search(solver);
    outcome.steps = steps_;
    return outcome;
  }

 private:
  struct Choice {
    OperationId source;
    OrderSolver::Literal is_taken;
  };

  // The search refutes many assignments even in a valid history, but reports only the first.
  SessionResult evaluate_assignment(const std::vector<SessionMember>& members,
                                    bool may_be_reported) {
    const SessionTable table(sources_.history(), members, may_be_reported);
    SessionResult decision = result_of_assignment(sources_, table, query_);
    steps_ += decision.steps;
    return decision;
  }

  SourceOutcome search(OrderSolver& solver) {
    SourceOutcome outcome;
    for (steps_ = 0; choose(solver);) {
      if (is_stopped()) return {BudgetKind::time};
      if (steps_ + solver.steps() > query_.options.steps_max) return {BudgetKind::steps};
      if (solver.bytes() > query_.options.memory_max) return {BudgetKind::memory};
      SessionResult decision = evaluate_assignment(members_, !outcome.decision.violation);
      if (decision.is_undecided) return {BudgetKind::steps};
      if (!decision.violation) {
        for (const std::uint32_t at : ambiguous_) {
          if (decision.proof)
            decision.proof->sources.emplace_back(members_[at].id, members_[at].source);
        }
        return {.decision = std::move(decision)};
      }
      exclude(shrunk(ascending(decision.violation->operations)), solver);
      if (!outcome.decision.violation) outcome.decision = std::move(decision);
    }
    for (const NodeId at : solver.core()) outcome.core.push_back(members_[at].id);
    return outcome;
  }

  // Shrinks the operations of a violation. A clause over fewer reads excludes more assignments.
  std::vector<OperationId> shrunk(std::vector<OperationId> ids) {
    const auto reproduces = [&](const std::vector<OperationId>& fewer) {
      std::vector<SessionMember> part;
      for (const OperationId id : fewer) {
        const OperationId source = members_[position_of(members_, id)].source;
        const bool is_there = source >= kMissingSource || std::ranges::binary_search(fewer, source);
        part.push_back({id, is_there ? source : kUnknownSource});
      }
      return evaluate_assignment(part, false).violation.has_value();
    };
    std::erase_if(ids, [&](OperationId id) { return sources_.history().operation(id).is_fail(); });
    const bool is_small = ids.size() <= kShrunkMax;
    return minimize_operations(std::move(ids), reproduces, [&] { return is_small; });
  }

  // Adds a clause that requires a different source for at least one read in `shown_by`.
  void exclude(const std::vector<OperationId>& shown_by, OrderSolver& solver) {
    std::vector<OrderSolver::Literal> clause;
    std::vector<NodeId> positions;
    for (const OperationId id : shown_by) {
      const std::uint32_t at = positions.emplace_back(position_of(members_, id));
      const OperationId source = members_[at].source;
      const bool matters = source == kInitialSource || std::ranges::binary_search(shown_by, source);
      if (!matters || !sources_.is_ambiguous(members_[at])) continue;
      const std::vector<Choice>& choices = choices_of(at, solver);
      clause.push_back(
          OrderSolver::negation(std::ranges::find(choices, source, &Choice::source)->is_taken));
    }
    solver.require(std::move(clause), std::move(positions));
  }

  // Returns the choices for the read at position `at`. They are added to the solver lazily, when
  // the read first takes part in a violation.
  const std::vector<Choice>& choices_of(std::uint32_t at, OrderSolver& solver) {
    std::vector<Choice>& choices = choices_[at];
    if (!choices.empty()) return choices;
    std::vector<OrderSolver::Literal> clause;
    for (const OperationId source : sources_.candidates(members_[at].id)) {
      const NodeId writer = source == kInitialSource ? at : position_of(members_, source);
      choices.push_back({source, clause.emplace_back(solver.choice(at, writer))});
    }
    solver.require(std::move(clause));
    return choices;
  }

  // Assigns each read the most plausible source that the clauses allow. Returns false if the
  // clauses are unsatisfiable. A conflict undoes earlier choices, so passes repeat until nothing
  // changes. Keeping the current source instead (phase saving) took four times as long on histories
  // of replicated stores.
  bool choose(OrderSolver& solver) {
    for (bool is_settled = false; !is_settled && !solver.is_contradictory();) {
      is_settled = true;
      for (const auto& [at, choices] : choices_) {
        const Choice& best = *std::ranges::min_element(choices, {}, [&](const Choice& choice) {
          return solver.holds(choice.is_taken) ? 0 : solver.is_open(choice.is_taken) ? 1 : 2;
        });
        steps_ += choices.size() / kStepsOfLook + 1;
        members_[at].source = best.source;
        if (solver.holds(best.is_taken)) continue;
        is_settled = false;
        solver.suppose(best.is_taken);
      }
    }
    return !solver.is_contradictory();
  }

  const SessionSources& sources_;
  std::vector<SessionMember> members_;  // with the currently assigned sources
  const SessionQuery& query_;
  std::vector<std::uint32_t> ambiguous_;
  std::map<std::uint32_t, std::vector<Choice>> choices_;  // by position
  std::uint64_t steps_ = 0;
};

class SourceCases {
 public:
  SourceCases(const SessionSources& sources, std::vector<SessionMember> members,
              const SessionQuery& query)
      : sources_(sources),
        members_(std::move(members)),
        query_(query),
        ambiguous_(ambiguous_among(sources, members_)) {
    for (const std::uint32_t at : ambiguous_) members_[at].source = kUnknownSource;
  }

  std::optional<Occurrence> run() {
    if (!fails("")) return std::nullopt;
    if (introduced_.empty()) return first_;
    Occurrence explained{first_.code, {first_.operations.front()}, std::move(opening_)};
    for (const SessionMember& member : members_) explained.operations.push_back(member.id);
    explained.reasons.insert(explained.reasons.end(), reasons_.begin(), reasons_.end());
    if (cases_ <= kCasesShown) return explained;
    explained.reasons.push_back("So it goes in the other " +
                                count_text(cases_ - kCasesShown, "case") + ", too.");
    return explained;
  }

 private:
  // Returns true if every assignment of sources to the still unassigned reads yields a violation.
  // `supposed` describes the assignments made so far.
  bool fails(const std::string& supposed) {
    if (steps_ > query_.options.steps_max) return false;
    const SessionTable table(sources_.history(), members_);
    steps_ += table.size() + 1;
    if (const auto violation = result_of_assignment(sources_, table, query_).violation) {
      if (cases_ == 0) first_ = *violation;
      if (++cases_ > kCasesShown) return true;
      reasons_.push_back("Suppose that " + supposed + '.');
      reasons_.insert(reasons_.end(), violation->reasons.begin(), violation->reasons.end());
      return true;
    }
    const auto open = std::ranges::find_if(ambiguous_, [&](std::uint32_t at) {
      return members_[at].source == kUnknownSource && table.has_happened(at);
    });
    if (open == ambiguous_.end()) return false;
    SessionMember& read = members_[*open];
    introduce(read.id);
    const bool all_fail =
        std::ranges::all_of(sources_.candidates(read.id), [&](OperationId source) {
          read.source = source;
          return fails(supposed + (supposed.empty() ? "" : ", and ") + numbered(read.id) + " saw " +
                       numbered(source));
        });
    read.source = kUnknownSource;
    return all_fail;
  }

  static std::string numbered(OperationId id) {
    return id == kInitialSource ? "the initial value" : "operation " + std::to_string(id);
  }

  Sentence named(OperationId id) const {
    if (id == kInitialSource) return numbered(id);
    const History& history = sources_.history();
    return {subject_text(history, history.operation(id)) + " (" + numbered(id) + ')', id};
  }

  void introduce(OperationId read) {
    if (std::ranges::find(introduced_, read) != introduced_.end()) return;
    introduced_.push_back(read);
    Sentence sources;
    for (const OperationId source : sources_.candidates(read)) {
      sources += (sources.text.empty() ? "" : ", or ") + named(source);
    }
    opening_.push_back("The source of " + named(read) + " is ambiguous: " + sources + '.');
  }

  const SessionSources& sources_;
  std::vector<SessionMember> members_;  // with the sources assumed in the current case
  const SessionQuery& query_;
  std::vector<std::uint32_t> ambiguous_;
  std::vector<OperationId> introduced_;  // reads whose candidates have been listed
  std::vector<Sentence> opening_;        // one sentence per read in `introduced_`
  std::vector<Sentence> reasons_;        // explanations of the cases
  Occurrence first_;                     // the violation of the first case
  std::size_t cases_ = 0;
  std::uint64_t steps_ = 0;
};

}  // namespace

SourceOutcome search_sources(const SessionSources& sources, std::vector<SessionMember> members,
                             const SessionQuery& query) {
  return SourceSearch(sources, std::move(members), query).run();
}

std::optional<Occurrence> explain_source_cases(const SessionSources& sources,
                                               std::vector<SessionMember> members,
                                               const SessionQuery& query) {
  return SourceCases(sources, std::move(members), query).run();
}

}  // namespace ordeal::checkers
