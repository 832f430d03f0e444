#include "tools/analysis/html/explanation_candidates.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>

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
  explicit CandidateSearch(const FailedRun& run) : FailedRunEvents(run), begin_(end_time_) {
    if (report_ != nullptr) references_ = find_references({result_.history, *report_});
    out_.messages = messages_;
  }

  RowCandidates run() && {
    out_.rows = clock_and_command_rows(run_, kCause);
    if (!out_.rows.empty()) begin_ = std::min(begin_, out_.rows.back().row.time);
    add_faults();
    std::ranges::move(disk_loss_rows(run_, kCause), std::back_inserter(out_.rows));
    add_operations();
    add_roles();
    add_failure();
    if (begin_ == end_time_) begin_ = {};
    add_state_changes();
    add_unusual_events();
    for (const auto& [position, rank] : message_ranks_) {
      if (!merged_.contains(position)) add_message(position, rank);
    }
    return std::move(out_);
  }

 private:
  // The best rank of each class of rows. Ranks grow with the distance from the failure.
  static constexpr std::size_t kCulprit = 1, kCause = 2, kContext = 4, kMessage = 6, kDetail = 9;

  void rank_message(std::size_t position, std::size_t rank) {
    std::size_t& known = message_ranks_.try_emplace(position, rank).first->second;
    known = std::min(known, rank);
  }
  void rank_chain(const std::vector<std::size_t>& chain, std::size_t rank) {
    for (std::size_t i = 0; i < chain.size(); ++i) rank_message(chain[i], rank + i / 2);
  }

  void add_faults() {
    std::vector<const sim::FaultRecord*> faults;
    for (const sim::FaultRecord& fault : result_.faults) {
      if (fault.affected_any_node && fault.began <= end_time_) faults.push_back(&fault);
    }
    const auto position = [&](std::uint64_t index, sim::Time time) {
      return run_.space_time.position_of(index).value_or(last_until(time));
    };
    for (std::size_t i = 0; i < faults.size(); ++i) {
      const sim::FaultRecord& fault = *faults[i];
      const auto index = static_cast<std::size_t>(faults[i] - result_.faults.data());
      const auto& summary = run_.record.faults[index];
      const std::size_t rank =
          summary.needed.value_or(false) ? kCause : kCause + (faults.size() - 1 - i) / 2 * 2;
      const bool has_ended = fault.ended && *fault.ended <= end_time_ && *fault.ended > fault.began;
      const std::string verb = fault.heal_verb.empty() ? "ended" : fault.heal_verb;
      const std::string description = in_milliseconds(fault.text);
      SequenceRow row{.kind = Kind::fault, .time = fault.began, .label = description};
      row.interval = ++intervals_;
      if (fault.ended != fault.began) row.interval_lanes = fault.victims.nodes;
      out_.rows.push_back({row, position(fault.began_event, fault.began), rank,
                           "Fault at " + seconds(fault.began) + ": " + description +
                               (has_ended ? ", " + verb + " at " + seconds(*fault.ended) : "") +
                               '.'});
      begin_ = std::min(begin_, fault.began);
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
    constexpr std::size_t kOthersMax = 5;
    if (!witness.empty() && others.size() > kOthersMax) return;  // Mostly unrelated traffic.
    for (std::size_t i = 0; i < std::min(others.size(), kOthersMax); ++i) {
      add_operation(others[others.size() - 1 - i], (witness.empty() ? kContext : kMessage) + i / 2);
    }
  }

  void add_operation(checkers::OperationId id, std::size_t rank) {
    const checkers::Operation& operation = result_.history.operation(id);
    const auto [process, invoked, returned, function, outcome, server] =
        operation_cells(Style{}, result_.history, operation);
    const sim::Time began = instant(operation.invoked_ns), ended = instant(operation.completed_ns);
    const auto lane = std::ranges::find(result_.node_names, process);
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
                                 shortened(summary + result, 140) +
                                 (server.empty() || !has_ended ? "" : " (" + server + ')') + '.';
    begin_ = std::min(begin_, began);

    RowCandidate call{{Kind::operation, began, client}, first.value_or(last_until(began)), rank};
    call.row.label = summary;
    call.row.interval = ++intervals_;
    call.row.interval_lanes = {client};
    if (first) merge_request(call);
    if (!has_ended) call.sentence = sentence;
    out_.rows.push_back(call);
    if (!has_ended) return;

    const auto last = client_event(client, ended, true);
    RowCandidate reply{
        {Kind::operation, ended, client}, last.value_or(last_until(ended)), rank, sentence};
    reply.row.label = title.empty() ? shortened(summary, 28) + result : title + outcome;
    reply.row.interval = call.row.interval;
    reply.row.is_culprit = rank == kCulprit;
    if (last) {
      const auto direct = deliveries_before(*last, ended);
      if (!direct.empty() && event(direct[0]).node == client) {
        reply.row.from = event(direct[0]).peer;
        reply.row.to = client;
        merged_.insert(direct[0]);
      }
      rank_chain(deliveries_before(*last, began, true), kMessage + rank - kCulprit);
    }
    out_.rows.push_back(reply);
  }

  // Draws an invocation as the arrow of its first request, if that arrived promptly or was lost.
  void merge_request(RowCandidate& call) {
    for (std::size_t i = call.position; i <= end_ && event(i).time - call.row.time <= slow_; ++i) {
      if (!is_message(i) || event(i).peer != call.row.from) continue;
      const auto sent = cause_of(i);
      if (!sent || *sent < call.position || event(*sent).time != call.row.time) continue;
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
      if (holders.insert(change.holder()).second) continue;
      const std::string kind = kind_of(change);
      if (kind != kind_of(roles.front()) && counts[kind]++ == 0) kinds.insert(kinds.begin(), kind);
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
    for (auto change = roles.rbegin(); change != roles.rend(); ++change) {
      const auto position = run_.space_time.position_of(change->event);
      if (change->time > end_time_) continue;
      const std::string component = component_of_role(change->role);
      const std::string role = role_text(*change, result_.cluster.role_number);
      if (change->event >= started_at[change->node])
        held[change->node].try_emplace(component, role);
      if (kind_of(*change) != leading || !position) continue;
      const bool is_initial = change->time < begin_;
      const std::size_t rank =
          (is_initial && !component.empty() ? kDetail : kContext - 1) + later[component]++;
      out_.rows.push_back({{Kind::role, change->time, event(*position).node, sim::kNoNode, role},
                           *position,
                           rank,
                           change->node + " becomes " + role + '.'});
      if (!is_initial) rank_chain(deliveries_before(*position, begin_), rank + kContext);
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
    std::string sentence = run_.record.title;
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
    if (has_trigger_) rank_chain(deliveries_before(end_, {}), kContext + 1);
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
        if (cells_text(line) != (is_new ? "" : cells_text(*old))) {
          label += (label.empty() ? "" : "; ") + line.name + ": " + last_cells(cells_text(line));
        }
        if (!is_new) known.erase(old);
        known.insert(known.begin(), line);
      }
      const auto position = run_.space_time.position_of(state.index);
      if (label.empty() || !position || event(*position).time < begin_) continue;
      changes.push_back({{Kind::state, event(*position).time, node, sim::kNoNode, label},
                         *position,
                         0,
                         name(node) + " now has " + shortened(label, 100) + '.'});
    }
    return changes;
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
    for (std::size_t i = 0; i < changes.size(); ++i) {
      RowCandidate& change = changes[i];
      change.rank = kMessage + from_ends(i, changes.size());
      if (change.rank > kDetail + kContext) continue;
      const auto chain = deliveries_before(change.position, change.row.time - slow_);
      if (!chain.empty() && event(chain[0]).node == change.row.from) {
        const sim::TraceEvent& cause = event(chain[0]);
        rank_message(chain[0], change.rank);
        change.sentence = "After a message from " + name(cause.peer) + ", " + change.sentence;
      }
      out_.rows.push_back(change);
    }
  }

  // Adds the first lost or late message of each type on each link, and rare emitted events.
  void add_unusual_events() {
    std::set<std::tuple<sim::NodeId, sim::NodeId, std::string_view, Event>> seen;
    std::map<std::string_view, std::vector<std::size_t>> emitted;
    for (std::size_t i = 0; i <= end_; ++i) {
      const sim::TraceEvent& each = event(i);
      if (each.time < begin_) continue;
      const std::string_view type = each.payload ? each.payload.type().name : "";
      if (each.kind == Event::emit && !is_client(each.node)) emitted[type].push_back(i);
      if (!is_message(i) || (each.kind != Event::drop && delay_of(i) <= slow_)) continue;
      if (seen.emplace(each.peer, each.node, type, each.kind).second) {
        rank_message(i, kContext + seen.size());
      }
    }
    // A message that was sent by the time of the failure may be dropped slightly later.
    for (std::size_t i = end_ + 1; i < events_.size() && event(i).time <= end_time_ + slow_; ++i) {
      const bool is_lost = is_message(i) && event(i).kind == Event::drop;
      if (is_lost && seen.empty() && event(i).time - delay_of(i) <= end_time_) {
        rank_message(i, kMessage);
      }
    }
    constexpr std::size_t kRareMax = 3;
    constexpr std::size_t kLogLinesMax = 4;
    std::vector<std::size_t>& log = emitted["Log"];  // The lines of external programs.
    for (std::size_t i = 0; i < std::min(log.size(), kLogLinesMax); ++i) {
      const sim::TraceEvent& line = event(log[log.size() - 1 - i]);
      out_.rows.push_back({{Kind::event, line.time, line.node, sim::kNoNode, text(line)},
                           log[log.size() - 1 - i],
                           kMessage + 2 * i});
    }
    log.clear();
    if (run_.losses != nullptr && run_.losses->total != 0) emitted.erase("LostChange");
    for (const auto& [type, positions] : emitted) {
      for (const std::size_t i : positions) {
        const bool is_trigger = has_trigger_ && i == end_;
        // A reported state already has a row of its own.
        if ((positions.size() > kRareMax || type == "StateReport") && !is_trigger) continue;
        out_.rows.push_back(
            {{Kind::event, event(i).time, event(i).node, sim::kNoNode, text(event(i))},
             i,
             is_trigger ? kContext + 1 : kDetail + 2 * positions.size(),
             name(event(i).node) + ": " + shortened(text(event(i)), 100) + '.'});
      }
    }
  }

  void add_message(std::size_t position, std::size_t rank) {
    const sim::TraceEvent& end = event(position);
    const auto sent = cause_of(position);
    const std::string label = text(end.payload || !sent ? end : event(*sent));
    SequenceRow row{Kind::message, end.time, end.peer, end.node, label, end.kind == Event::drop};
    row.time = std::min(row.time, end_time_);
    std::string fate = " arrives.";
    if (row.is_lost) {
      fate = " is lost.";
    } else if (delay_of(position) > slow_) {
      row.label = "sent at " + seconds(event(*sent).time) + ": " + label;
      fate = " arrives after " + sim::seconds_text(delay_of(position)) + '.';
    }
    out_.rows.push_back(
        {row, position, rank,
         shortened(label, 60) + " from " + name(end.peer) + " to " + name(end.node) + fate});
  }

  ReasonReferences references_;
  sim::Time begin_;  // The time of the first cause.
  std::size_t intervals_ = 0;
  std::map<std::size_t, std::size_t> message_ranks_;  // Keyed by the position of the arrival.
  std::set<std::size_t> merged_;                      // Messages that are drawn as operations.
  RowCandidates out_;
};

}  // namespace

RowCandidates row_candidates(const FailedRun& run) { return CandidateSearch(run).run(); }

}  // namespace ordeal::tools
