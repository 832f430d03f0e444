#include "tools/analysis/html/explanation_candidates.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "tools/analysis/html/failed_run_events.hpp"
#include "tools/analysis/html/load_explanation.hpp"
#include "tools/analysis/html/reason_references.hpp"
#include "tools/analysis/html/selection.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

class CandidateSearch : FailedRunEvents {
 public:
  explicit CandidateSearch(const FailedRun& run)
      : FailedRunEvents(run), scope_{{run, report_}, end_time_} {
    if (report_ != nullptr) references_ = find_references({result_.history, *report_});
    out_.messages = messages_;
    if (has_witness())
      scope_.witness_begin =
          instant(result_.history.operation(std::ranges::min(report_->witness)).invoked_ns);
    for (std::uint32_t id = 0; id < result_.node_names.size(); ++id) {
      if (scope_.labels.is_in_title(name({id}))) scope_.involved.insert({id});
    }
  }

  RowCandidates run() && {
    out_.rows = clock_and_command_rows(run_, kCause);
    if (!out_.rows.empty()) scope_.begin = std::min(scope_.begin, out_.rows.back().row.time);
    add_faults();
    std::ranges::move(disk_loss_rows(run_, kCause), std::back_inserter(out_.rows));
    add_operations();
    add_failure();
    if (scope_.begin == end_time_) scope_.begin = {};
    add_node_rows(run_, scope_, out_, ranks_);
    for (const auto& [position, rank] : notable_events(run_, scope_).by_position)
      ranks_.add(position, rank);
    std::set<std::pair<std::size_t, std::size_t>> by_rank;
    for (const auto& [position, rank] : ranks_.by_position) by_rank.emplace(rank, position);
    for (const auto& [rank, position] : by_rank) {
      if (is_retransmission(position) || merged_.contains(position)) continue;
      is_message(position) ? add_message(position, rank) : add_emitted(position, rank);
    }
    return std::move(out_);
  }

 private:
  static constexpr std::size_t kTooltipColumns = 400;

  // Such a power cut matters even if a later one would have had the same effect.
  bool causes_needed_loss(const sim::FaultRecord& fault) const {
    if (run_.losses == nullptr || !run_.losses->is_minimal || fault.kind != "crash") return false;
    return std::ranges::any_of(run_.losses->listed, [&](const DiskLoss& loss) {
      const auto is_victim = [&](sim::NodeId node) { return name(node) == loss.node; };
      return loss.cut_at == fault.began && std::ranges::any_of(fault.victims.nodes, is_victim);
    });
  }

  void add_faults() {
    std::vector<const sim::FaultRecord*> faults;
    for (const sim::FaultRecord& fault : result_.faults) {
      if (fault.affected_any_node && fault.began <= end_time_) faults.push_back(&fault);
    }
    const auto position = [&](std::uint64_t index, sim::Time time) {
      return run_.space_time.position_of(index).value_or(last_until(time));
    };
    out_.faults = faults.size();
    std::map<std::string, std::size_t> later;  // The number of later faults, by kind.
    for (const sim::FaultRecord* fault : faults) ++later[fault->kind];
    const auto summary_of = [&](const sim::FaultRecord& fault) -> const RunRecord::FaultSummary& {
      return run_.record.faults[static_cast<std::size_t>(&fault - result_.faults.data())];
    };
    const auto is_cause = [&](const sim::FaultRecord* fault) {
      return summary_of(*fault).needed == true || causes_needed_loss(*fault);
    };
    // A lost write shows which of the alternatives has caused this violation.
    const bool is_resolved = std::ranges::any_of(faults, [&](const sim::FaultRecord* fault) {
      return summary_of(*fault).is_alternative && is_cause(fault);
    });
    for (std::size_t i = 0; i < faults.size(); ++i) {
      const sim::FaultRecord& fault = *faults[i];
      const bool is_spare =
          !is_cause(&fault) &&
          (summary_of(fault).needed == false || (summary_of(fault).is_alternative && is_resolved));
      // Unless it is needed, a fault ranks lower if its kind recurs or it precedes the witness.
      const bool is_early =
          fault.ended && *fault.ended > fault.began && *fault.ended < scope_.witness_begin;
      const std::size_t doubt = --later[fault.kind] + is_early + (is_spare ? 2 : 0);
      const std::size_t rank = kCause + (is_cause(&fault) ? 0
                                                          : (faults.size() - 1 - i) / 2 * 2 +
                                                                (run_.is_shrunk ? 0 : 4 * doubt));
      const bool has_ended = fault.ended && *fault.ended <= end_time_ && *fault.ended > fault.began;
      const std::string verb = fault.heal_verb.empty() ? "ended" : fault.heal_verb;
      const std::string description = fault.report_text() + (is_spare ? " (not needed)" : "");
      SequenceRow row{.kind = Kind::fault, .time = fault.began, .label = description};
      row.interval = ++intervals_;
      scope_.involved.insert(fault.victims.nodes.begin(), fault.victims.nodes.end());
      if (fault.ended != fault.began) row.interval_lanes = fault.victims.nodes;
      out_.rows.push_back({row, position(fault.began_event, fault.began), rank,
                           "Fault at " + seconds(fault.began) + ": " + description +
                               (has_ended ? ", " + verb + " at " + seconds(*fault.ended) : "") +
                               '.'});
      if (is_spare) out_.rows.back().sentence.clear();
      if (rank < kDetail) scope_.begin = std::min(scope_.begin, fault.began);
      if (!has_ended) continue;
      out_.rows.push_back({{.kind = Kind::heal,
                            .time = *fault.ended,
                            .label = verb + ": " + description,
                            .interval = row.interval},
                           position(fault.ended_event, *fault.ended),
                           rank});
    }
  }

  // Adds the operations of the witness and, as context, the last few others.
  void add_operations() {
    std::vector<checkers::OperationId> witness, others;
    if (report_ != nullptr) witness = report_->witness;
    for (std::size_t i = 0; i < witness.size(); ++i) {
      const bool is_named = references_.names.contains(witness[i]);
      const std::size_t rank = is_named ? kCause : kCause + from_ends(i, witness.size()) / 2 * 3;
      if (report_->culprit == witness[i]) {
        add_operation(witness[i], kCulprit);
      } else if (rank <= kDetail) {
        add_operation(witness[i], rank);
      }
    }
    const auto operations = result_.history.operations();
    for (checkers::OperationId id = 0; id < operations.size(); ++id) {
      if (!witness.empty() && instant(operations[id].invoked_ns) == end_time_) continue;
      const bool is_before = instant(operations[id].invoked_ns) <= end_time_;
      if (is_before && std::ranges::find(witness, id) == witness.end()) others.push_back(id);
    }
    // An operation that ends with the failure comes first, however long ago it began.
    std::stable_partition(others.begin(), others.end(), [&](checkers::OperationId id) {
      return instant(operations[id].completed_ns) != end_time_;
    });
    if (!witness.empty() && others.size() > kOtherOperationsMax)
      return;  // Mostly unrelated traffic.
    for (std::size_t i = 0; i < std::min(others.size(), kOtherOperationsMax); ++i) {
      add_operation(others[others.size() - 1 - i], (witness.empty() ? kContext : kMessage) + i / 2);
    }
  }

  void add_operation(checkers::OperationId id, std::size_t rank) {
    const checkers::Operation& operation = result_.history.operation(id);
    const auto [process, invoked, returned, function, outcome, server] =
        operation_cells(Style{}, result_.history, operation);
    const sim::Time began = instant(operation.invoked_ns), ended = instant(operation.completed_ns);
    const auto lane = std::ranges::find(result_.node_names, client_of(result_.history, operation));
    sim::NodeId client = sim::kNoNode;
    if (lane != result_.node_names.end()) {
      client.value = static_cast<std::uint32_t>(lane - result_.node_names.begin());
    }
    const auto first = client_event(client, began, false);
    if (first) client = event(*first).node;
    const auto named = references_.names.find(id);
    const std::string title = named == references_.names.end() ? "" : named->second + ": ";
    const std::string summary =
        title + (is_transaction(operation)
                     ? micro_operations_text(Style{}, result_.history, operation)
                     : function);
    const bool has_ended = !operation.is_pending() && ended <= end_time_;
    const bool is_value = returns_value(operation);
    const std::string result = !has_ended ? ", still pending" : (is_value ? " " : ", ") + outcome;
    const std::string sentence = process + (title.empty() ? ": " : " runs ") +
                                 shortened(summary + result, 110) +
                                 (server.empty() || !has_ended ? "" : " (" + server + ')') + '.';
    scope_.begin = std::min(scope_.begin, began);

    RowCandidate call{{Kind::operation, began, client}, first.value_or(last_until(began)), rank};
    call.row.label = summary;
    call.row.interval = ++intervals_;
    call.row.interval_lanes = {client};
    if (first) merge_request(call, result_.history.function_name(operation.function));
    scope_.involved.insert({client, call.row.to});
    if (!has_ended) call.sentence = sentence;
    out_.rows.push_back(call);
    if (!has_ended) return;

    const auto last = client_event(client, ended, true);
    RowCandidate reply{
        {Kind::operation, ended, client}, last.value_or(last_until(ended)), rank, sentence};
    reply.row.label = title.empty() ? shortened(summary, 28) + result : title + outcome;
    if (began == ended)
      std::swap(reply.position, out_.rows.back().position);  // See client_event().
    reply.row.interval = call.row.interval;
    reply.row.is_culprit = rank == kCulprit;
    if (last) {
      // A client program takes time to pass a response on.
      const auto direct =
          deliveries_before(*last, has_packets() ? std::max(began, ended - slow_) : ended);
      if (!direct.empty() && event(direct[0]).node == client) {
        reply.row.from = event(direct[0]).peer;
        reply.row.to = client;
        merged_.insert(direct[0]);
        scope_.involved.insert(reply.row.from);
      }
      std::vector<std::size_t> chain = deliveries_before(*last, began, true);
      // The threads of a program share one chain of causes, whichever client they serve.
      std::erase_if(chain, [&](std::size_t i) {
        const sim::NodeId party = std::max(event(i).node, event(i).peer);
        return has_packets() && is_client(party) && party != client;
      });
      ranks_.add_chain(run_, scope_, chain, kMessage + rank - kCulprit);
    }
    out_.rows.push_back(reply);
  }

  // Draws an invocation as the arrow of its first request, if that arrived promptly or was lost.
  // The request of a client program is quoted unless it begins with the operation's `function`,
  // because it shows how the operation was implemented.
  void merge_request(RowCandidate& call, std::string_view function) {
    for (std::size_t i = call.position; i <= end_ && event(i).time - call.row.time <= slow_; ++i) {
      if (!is_message(i) || is_overhead(i) || event(i).peer != call.row.from) continue;
      const auto sent = cause_of(i);
      if (!sent || *sent < call.position) continue;
      if (!has_packets() && event(*sent).time != call.row.time) continue;
      if (has_packets() && !scope_.labels.is_opaque(event(i)) &&
          !scope_.labels.of(event(i)).starts_with(function)) {
        const std::size_t used = display_width(call.row.label);
        if (used > EventLabels::kColumns / 2) return ranks_.add(i, kMessage);
        call.row.tooltip = scope_.labels.of(event(i), kTooltipColumns);
        call.row.label += ": " + scope_.labels.of(event(i), EventLabels::kColumns - used);
      }
      call.row.to = event(i).node;
      call.row.is_lost = event(i).kind == Event::drop;
      merged_.insert(i);
      return;
    }
  }

  void add_failure() {
    std::string sentence = shortened(run_.record.title, 500);
    for (const Precedence& edge : references_.precedences) {
      if (!edge.is_in_cycle || !references_.names.contains(edge.from)) continue;
      const checkers::Operation& operation = result_.history.operation(edge.from);
      out_.cycle.push_back({references_.names.at(edge.from),
                            micro_operations_text(Style{}, result_.history, operation),
                            kind_text(edge)});
    }
    if (!out_.cycle.empty()) {
      sentence = "No serial order exists: ";
      for (std::size_t i = 0; i < out_.cycle.size(); ++i) {
        sentence += (i == 0 ? "" : ", ") + out_.cycle[i].name + " must precede " +
                    out_.cycle[(i + 1) % out_.cycle.size()].name + " (" + out_.cycle[i].edge + ')';
      }
    }
    const std::string label = run_.record.key.code + ' ' + run_.record.title;
    // A load check covers the whole run, although the diagram ends where service degraded.
    const sim::Time time =
        violated_load_check(result_) != nullptr ? sim::Time{result_.simulated} : end_time_;
    out_.rows.push_back({{.kind = Kind::violation, .time = time, .label = label},
                         events_.size(),
                         0,
                         sentence + (sentence.ends_with('.') ? "" : ".")});
    if (has_trigger_)
      ranks_.add_chain(run_, scope_, deliveries_before(end_, {}),
                       has_packets() ? kMessage : kContext + 1);
  }

  // Returns true if an earlier call was given the same TCP data with the same fate. Two arrows
  // would look like a retry.
  bool is_retransmission(std::size_t position) {
    const sim::Segment* segment = segment_of(event(position));
    return segment != nullptr && segment->kind == sim::SegmentKind::bytes &&
           !drawn_.emplace(segment->endpoint, segment->sequence, event(position).kind).second;
  }

  // Returns the time at which a copy of a lost TCP segment arrives, if that precedes the failure.
  std::optional<sim::Time> retransmitted_at(std::size_t position) const {
    const sim::Segment* lost = segment_of(event(position));
    if (lost == nullptr || lost->kind == sim::SegmentKind::datagram) return std::nullopt;
    for (std::size_t i = 0; i <= end_; ++i) {
      const sim::Segment* copy = event(i).kind == Event::deliver ? segment_of(event(i)) : nullptr;
      if (copy != nullptr && copy->endpoint == lost->endpoint && copy->kind == lost->kind &&
          copy->sequence == lost->sequence)
        return event(i).time;
    }
    return std::nullopt;
  }

  void add_emitted(std::size_t position, std::size_t rank) {
    const sim::TraceEvent& each = event(position);
    const bool is_log = each.payload && each.payload.holds<Log>();
    // The label may span several lanes.
    const std::string lead = shortened(name(each.node), 20) + (is_log ? " " : ": ");
    SequenceRow row{Kind::event, each.time, each.node, sim::kNoNode,
                    lead + scope_.labels.of(each, EventLabels::kColumns - display_width(lead))};
    row.tooltip = scope_.labels.of(each, kTooltipColumns);
    out_.rows.push_back({row, position, rank, is_log ? "" : row.label + '.'});
  }

  void add_message(std::size_t position, std::size_t rank) {
    const sim::TraceEvent& end = event(position);
    const auto sent = cause_of(position);
    const sim::TraceEvent& message = end.payload || !sent ? end : event(*sent);
    const std::string label = scope_.labels.of(message);
    SequenceRow row{Kind::message, end.time, end.peer, end.node, label, end.kind == Event::drop};
    row.tooltip = scope_.labels.of(message, kTooltipColumns);
    row.time = std::min(row.time, end_time_);
    std::string fate = " arrives.";
    if (row.is_lost) {
      const auto arrival = retransmitted_at(position);
      fate = arrival ? " is lost; another copy arrives at " + seconds(*arrival) + '.' : " is lost.";
    } else if (delay_of(position) > slow_) {
      row.label = "sent at " + seconds(event(*sent).time) + ": ";
      row.label += scope_.labels.of(message, EventLabels::kColumns - row.label.size());
      fate = " arrives after " + sim::seconds_text(delay_of(position)) + '.';
    }
    out_.rows.push_back({row, position, rank,
                         scope_.labels.of(message, 60) + " from " + name(end.peer) + " to " +
                             name(end.node) + fate});
  }

  ReasonReferences references_;
  EventScope scope_;
  std::size_t intervals_ = 0;
  EventRanks ranks_;
  std::set<std::tuple<std::uint64_t, std::uint64_t, Event>> drawn_;  // See is_retransmission().
  std::set<std::size_t> merged_;  // Messages that are drawn as operations.
  RowCandidates out_;
};

}  // namespace

void EventRanks::add_chain(const FailedRun& run, const EventScope& scope,
                           const std::vector<std::size_t>& chain, std::size_t rank) {
  for (std::size_t i = 0; i < chain.size(); ++i) {
    const bool is_opaque = scope.labels.is_opaque(run.space_time.events()[chain[i]].event);
    add(chain[i], rank + i / 2 + (is_opaque ? 2 : 0));
  }
}

RowCandidates row_candidates(const FailedRun& run) { return CandidateSearch(run).run(); }

}  // namespace ordeal::tools
