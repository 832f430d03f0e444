#include "tools/analysis/html/explanation_candidates.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "tools/analysis/html/failed_run_events.hpp"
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
      if (scope_.labels.is_in_title(name({id}))) involved_.insert({id});
    }
  }

  RowCandidates run() && {
    out_.rows = clock_and_command_rows(run_, kCause);
    if (!out_.rows.empty()) scope_.begin = std::min(scope_.begin, out_.rows.back().row.time);
    add_faults();
    std::ranges::move(disk_loss_rows(run_, kCause), std::back_inserter(out_.rows));
    add_operations();
    add_roles();
    add_failure();
    if (scope_.begin == end_time_) scope_.begin = {};
    add_state_changes();
    for (const auto& [position, rank] : notable_events(run_, scope_).by_position)
      ranks_.add(position, rank);
    for (const auto& [position, rank] : ranks_.by_position) {
      if (is_retransmission(position) || merged_.contains(position)) continue;
      is_message(position) ? add_message(position, rank) : add_emitted(position, rank);
    }
    return std::move(out_);
  }

 private:
  static constexpr std::size_t kTooltipColumns = 400;

  void rank_chain(const std::vector<std::size_t>& chain, std::size_t rank) {
    for (std::size_t i = 0; i < chain.size(); ++i)
      ranks_.add(chain[i], rank + i / 2 + (scope_.labels.is_opaque(event(chain[i])) ? 2 : 0));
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
    for (std::size_t i = 0; i < faults.size(); ++i) {
      const sim::FaultRecord& fault = *faults[i];
      const auto index = static_cast<std::size_t>(faults[i] - result_.faults.data());
      const auto& summary = run_.record.faults[index];
      const bool is_spare = summary.needed == false;
      const std::size_t rank =
          summary.needed == true ? kCause
                                 : (is_spare ? kDetail : kCause) + (faults.size() - 1 - i) / 2 * 2;
      const bool has_ended = fault.ended && *fault.ended <= end_time_ && *fault.ended > fault.began;
      const std::string verb = fault.heal_verb.empty() ? "ended" : fault.heal_verb;
      const std::string description =
          in_milliseconds(fault.text) + (is_spare ? " (not needed)" : "");
      SequenceRow row{.kind = Kind::fault, .time = fault.began, .label = description};
      row.interval = ++intervals_;
      involved_.insert(fault.victims.nodes.begin(), fault.victims.nodes.end());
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
    std::ranges::stable_partition(others, [&](checkers::OperationId id) {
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
    if (first) merge_request(call);
    involved_.insert({client, call.row.to});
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
        involved_.insert(reply.row.from);
      }
      std::vector<std::size_t> chain = deliveries_before(*last, began, true);
      // The threads of a program share one chain of causes, whichever client they serve.
      std::erase_if(chain, [&](std::size_t i) {
        const sim::NodeId party = std::max(event(i).node, event(i).peer);
        return has_packets() && is_client(party) && party != client;
      });
      rank_chain(chain, kMessage + rank - kCulprit);
    }
    out_.rows.push_back(reply);
  }

  bool has_packets() const { return run_.scenario.traits().has_transport_events; }

  // Draws an invocation as the arrow of its first request, if that arrived promptly or was lost.
  // The request of a client program is quoted, because it shows how the operation was implemented.
  void merge_request(RowCandidate& call) {
    for (std::size_t i = call.position; i <= end_ && event(i).time - call.row.time <= slow_; ++i) {
      if (!is_message(i) || is_overhead(i) || event(i).peer != call.row.from) continue;
      const auto sent = cause_of(i);
      if (!sent || *sent < call.position) continue;
      if (!has_packets() && event(*sent).time != call.row.time) continue;
      const std::string function = call.row.label.substr(0, call.row.label.find(' '));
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

  static std::string kind_of(const RoleChange& of) {
    return of.role.substr(of.role.rfind('.') + 1);
  }
  // Returns "leader" if the run has that role, or else the role that is taken least often, apart
  // from the initial one. In a tie the later role wins.
  std::string leading_kind() const {
    std::map<std::string, std::size_t> counts;
    std::set<std::string> holders;
    std::vector<std::string> kinds;
    const auto& roles = result_.cluster.roles;
    for (const RoleChange& change : roles) {
      const std::string kind = kind_of(change);
      // A server has no initial role: it has a role only when its log says so.
      const bool is_initial =
          holders.insert(change.holder()).second || kind == kind_of(roles.front());
      if ((!is_initial || has_packets()) && counts[kind]++ == 0) kinds.insert(kinds.begin(), kind);
    }
    if (counts.contains("leader")) return "leader";
    return kinds.empty() ? "" : std::ranges::min(kinds, {}, [&](auto& k) { return counts[k]; });
  }

  // Adds the changes of leadership, and records each node's last role.
  void add_roles() {
    const std::string leading = leading_kind();
    std::map<std::string, ByComponent> held;          // By node.
    std::map<std::string, std::size_t> later;         // The number of later changes, by component.
    std::map<std::string, std::uint64_t> started_at;  // A role ends with its incarnation.
    for (std::size_t i = 0; i <= end_; ++i) {
      if (event(i).kind == Event::start)
        started_at[result_.node_names[event(i).node.value]] = events_[i].index;
    }
    const auto& roles = result_.cluster.roles;
    for (const RoleChange& change : roles) {
      if (change.time <= end_time_ && kind_of(change) == leading)
        ++elections_[component_of_role(change.role)];
    }
    for (auto change = roles.rbegin(); change != roles.rend(); ++change) {
      const auto position = run_.space_time.position_of(change->event);
      if (change->time > end_time_) continue;
      const std::string component = component_of_role(change->role);
      const std::string role = role_text(*change, result_.cluster.role_number);
      // Without terms, two leaders would look alike.
      const bool is_superseded =
          kind_of(*change) == leading && later[component] > 0 && role == change->role;
      if (change->event >= started_at[change->node])
        held[change->node].try_emplace(
            component, role + (is_superseded ? " (as of " + seconds(change->time) + ')' : ""));
      if (kind_of(*change) != leading) continue;
      const std::size_t age = later[component]++;
      if (!position) continue;
      // The only election of a component is usually part of the start-up.
      const bool is_routine =
          elections_[component] == 1 && !scope_.labels.is_in_title(change->node);
      const bool is_initial = change->time < scope_.begin || is_routine;
      const std::size_t rank = (is_initial && !component.empty() ? kDetail
                                : is_routine                     ? kMessage + 1
                                                                 : kContext - 1) +
                               age;
      out_.rows.push_back(
          {{Kind::role, change->time, event(*position).node, sim::kNoNode, role},
           *position,
           rank,
           is_routine && elections_.size() > 1 ? "" : change->node + " becomes " + role + '.',
           is_routine});
      if (!is_initial) rank_chain(deliveries_before(*position, scope_.begin), rank + kContext);
    }
    for (std::uint32_t id = 0; id < result_.node_names.size(); ++id) {
      const std::string& node = result_.node_names[id];
      out_.snapshots[sim::NodeId{id}] = {node, join_components(held[node], ", "), {}};
    }
    std::map<sim::NodeId, Event> status;
    for (std::size_t i = 0; i <= end_; ++i) {
      const Event kind = event(i).kind;
      if (kind == Event::crash || kind == Event::start) status[event(i).node] = kind;
    }
    for (const auto& [node, kind] : status) {
      if (kind == Event::crash) out_.snapshots[node].role = "down";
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
    const std::string label = run_.record.code + ' ' + run_.record.title;
    out_.rows.push_back({{.kind = Kind::violation, .time = end_time_, .label = label},
                         events_.size(),
                         0,
                         sentence + (sentence.ends_with('.') ? "" : ".")});
    if (has_trigger_)
      rank_chain(deliveries_before(end_, {}), has_packets() ? kMessage : kContext + 1);
  }

  // Returns a row for each change of a node's state since the first cause, and fills its snapshot.
  std::vector<RowCandidate> state_changes_of(sim::NodeId node) {
    std::vector<RowCandidate> changes;
    std::vector<StateLine>& known = out_.snapshots[node].lines;
    for (const SpaceTime::State& state : run_.space_time.states()[node.value]) {
      if (state.index > events_[end_].index) break;
      const std::vector<StateLine>& lines = state.lines;
      std::erase_if(known, [&](const StateLine& old) {
        return std::ranges::find(lines, old.name, &StateLine::name) == lines.end();
      });
      std::string label;
      for (const StateLine& line : lines) {
        const auto old = std::ranges::find(known, line.name, &StateLine::name);
        const bool is_new = old == known.end();
        if (!is_new && *old == line) continue;
        // Cells that only become settled are no news.
        if (cells_text(line) != (is_new ? "" : cells_text(*old)) && !is_background(node, line)) {
          label += (label.empty() ? "" : "; ") + line.name + ": " + last_cells(cells_text(line));
        }
        if (!is_new) known.erase(old);
        known.insert(known.begin(), line);
      }
      const auto position = run_.space_time.position_of(state.index);
      if (label.empty() || !position ||
          event(*position).time < std::max(scope_.begin, scope_.witness_begin))
        continue;
      changes.push_back({{Kind::state, event(*position).time, node, sim::kNoNode, label},
                         *position,
                         0,
                         name(node) + " now has " + shortened(label, 100) + '.'});
    }
    return changes;
  }
  // Returns true for the state of an undisturbed auxiliary service, such as a metadata log.
  bool is_background(sim::NodeId node, const StateLine& line) const {
    const auto elections = elections_.find(component_of_role(line.name));
    return !involved_.contains(node) && elections != elections_.end() &&
           !elections->first.empty() && elections->second == 1;
  }
  static std::string cells_text(const StateLine& line) {
    return line.settled + (line.settled.empty() || line.unsettled.empty() ? "" : " ") +
           line.unsettled;
  }
  static std::string last_cells(const std::string& cells) {
    constexpr std::size_t kBytesMax = 44;
    if (cells.empty()) return "empty";
    const std::size_t cut =
        cells.size() <= kBytesMax ? std::string::npos : cells.find(' ', cells.size() - kBytesMax);
    return cut == std::string::npos ? cells : "\xE2\x80\xA6" + cells.substr(cut);
  }

  // Adds the first and last state changes, each with the message that caused it.
  void add_state_changes() {
    std::vector<RowCandidate> changes;
    for (std::uint32_t id = 0; id < run_.space_time.states().size(); ++id) {
      for (RowCandidate& each : state_changes_of({id})) changes.push_back(std::move(each));
    }
    std::ranges::stable_sort(changes, {}, &RowCandidate::position);
    // States that have not converged by the end of the run diverged long before.
    const bool is_final_check = !has_trigger_ && !has_witness();
    std::set<sim::NodeId> changed_later;
    for (std::size_t i = changes.size(); i-- > 0;) {
      RowCandidate& change = changes[i];
      change.rank = kMessage + (is_final_check ? i : std::min(2 * i, changes.size() - 1 - i));
      if (display_width(change.row.label) > 24)
        change.row.label.insert(0, name(change.row.from) + ": ");
      if (changed_later.insert(change.row.from).second &&
          scope_.labels.is_in_title(name(change.row.from)))
        change.rank = kMessage;
      if (change.rank > kRowRankMax) continue;
      const auto chain = deliveries_before(change.position, change.row.time - slow_);
      if (!chain.empty() && event(chain[0]).node == change.row.from) {
        const sim::TraceEvent& cause = event(chain[0]);
        ranks_.add(chain[0], change.rank);
        change.sentence = "After " +
                          std::string(cause.payload ? cause.payload.type().name : "a message") +
                          " from " + name(cause.peer) + ", " + change.sentence;
      }
      out_.rows.push_back(change);
    }
  }

  // Returns true if an earlier call was given the same TCP data. Two arrows would look like a
  // retry.
  bool is_retransmission(std::size_t position) {
    const sim::Segment* segment = segment_of(event(position));
    return segment != nullptr && segment->kind == sim::SegmentKind::bytes &&
           event(position).kind == Event::deliver &&
           !delivered_.emplace(segment->endpoint, segment->sequence).second;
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
      fate = " is lost.";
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
  std::map<std::string, std::size_t> elections_;  // Their number, by component.
  std::size_t intervals_ = 0;
  // The victims of faults, the nodes that the title names, and the parties of shown operations.
  std::set<sim::NodeId> involved_;
  EventRanks ranks_;
  std::set<std::pair<std::uint64_t, std::uint64_t>> delivered_;  // See is_retransmission().
  std::set<std::size_t> merged_;  // Messages that are drawn as operations.
  RowCandidates out_;
};

}  // namespace

RowCandidates row_candidates(const FailedRun& run) { return CandidateSearch(run).run(); }

}  // namespace ordeal::tools
