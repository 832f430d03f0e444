// Finds the changes of the nodes' roles and states, and their values at the failure.

#include "tools/analysis/html/explanation_candidates.hpp"
#include "tools/analysis/html/failed_run_events.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/support/markup.hpp"

namespace ordeal::tools {
namespace {

class NodeSearch : FailedRunEvents {
 public:
  NodeSearch(const FailedRun& run, const EventScope& scope, RowCandidates& out, EventRanks& ranks)
      : FailedRunEvents(run), scope_(scope), out_(out), ranks_(ranks) {}

  void run() {
    add_roles();
    add_state_changes();
  }

 private:
  static std::string kind_of(const RoleChange& of) {
    return of.role.substr(of.role.rfind('.') + 1);
  }
  // Returns "leader" or a synonym if the run has that role, or else the role that is taken least
  // often, apart from the initial one. In a tie the later role wins.
  std::string leading_kind() const {
    std::map<std::string, std::size_t> counts;
    std::set<std::string> holders;
    std::vector<std::string> kinds;
    const auto& roles = result_.cluster.roles;
    for (const RoleChange& change : roles) {
      const std::string kind = kind_of(change);
      if (kind == kNoRole) continue;
      // A server has no initial role: it has a role only when its log says so.
      const bool is_initial =
          holders.insert(change.holder()).second || kind == kind_of(roles.front());
      if ((!is_initial || has_packets()) && counts[kind]++ == 0) kinds.insert(kinds.begin(), kind);
    }
    for (const std::string_view kind : kLeadingRoles) {
      if (counts.contains(std::string(kind))) return std::string(kind);
    }
    return kinds.empty() ? "" : std::ranges::min(kinds, {}, [&](auto& k) { return counts[k]; });
  }

  // Returns e.g. " until 2.500 s" if the role taken at `position` ends before the failure.
  std::string role_end_text(const RoleChange& change, std::size_t position) const {
    const auto& roles = result_.cluster.roles;
    const auto next = std::ranges::find_if(roles, [&](const RoleChange& each) {
      return each.event > change.event && each.role != change.role &&
             each.holder() == change.holder();
    });
    sim::Time end = next == roles.end() ? end_time_ : std::min(end_time_, next->time);
    for (std::size_t i = position; i <= end_ && event(i).time < end; ++i) {
      if (event(i).kind == Event::crash && event(i).node == event(position).node)
        end = event(i).time;
    }
    return end < end_time_ ? " until " + seconds(end) : "";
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
            component,
            role == kNoRole
                ? ""
                : role + (is_superseded ? " (as of " + seconds(change->time) + ')' : ""));
      if (kind_of(*change) != leading) continue;
      const std::size_t age = later[component]++;
      if (!position || age > kRowRankMax) continue;
      const std::string label =
          role + (role == change->role ? role_end_text(*change, *position) : "");
      // The only election of a component is usually part of the start-up.
      const bool is_routine =
          elections_[component] == 1 && !scope_.labels.is_in_title(change->node);
      const bool is_initial = change->time < scope_.begin || is_routine;
      const std::size_t rank = (is_initial && !component.empty() ? kDetail
                                : is_routine                     ? kMessage + 1
                                                                 : kContext - 1) +
                               age;
      out_.rows.push_back(
          {{Kind::role, change->time, event(*position).node, sim::kNoNode, label},
           *position,
           rank,
           is_routine && elections_.size() > 1 ? "" : change->node + " becomes " + label + '.',
           is_routine});
      if (!is_initial)
        ranks_.add_chain(run_, scope_, deliveries_before(*position, scope_.begin), rank + kContext);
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

  // Returns a row for each change of a node's state since the first cause, and fills its snapshot.
  std::vector<RowCandidate> state_changes_of(sim::NodeId node) {
    std::vector<RowCandidate> changes;
    std::vector<StateLine>& known = out_.snapshots[node].lines;
    // A replica reports its state after the last event of the command that caused the failure.
    std::size_t last = end_;
    while (has_trigger_ && last + 1 < events_.size() && event(last + 1).kind == Event::emit &&
           event(last + 1).time == end_time_)
      ++last;
    for (const SpaceTime::State& state : run_.space_time.states()[node.value]) {
      if (state.index > events_[last].index) break;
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
    return !scope_.involved.contains(node) && elections != elections_.end() &&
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

  const EventScope& scope_;
  RowCandidates& out_;
  EventRanks& ranks_;
  std::map<std::string, std::size_t> elections_;  // Their number, by component.
};

}  // namespace

void add_node_rows(const FailedRun& run, const EventScope& scope, RowCandidates& out,
                   EventRanks& ranks) {
  NodeSearch(run, scope, out, ranks).run();
}

}  // namespace ordeal::tools
