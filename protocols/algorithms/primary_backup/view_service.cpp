#include "protocols/algorithms/primary_backup/view_service.hpp"

#include <algorithm>

#include "protocols/algorithms/primary_backup/events.hpp"
#include "protocols/lib/round.hpp"

namespace ordeal::protocols::primary_backup {

View Views::apply(const Propose& proposal) {
  if (proposal.next.number == state.number + 1) {
    state = proposal.next;
    node.emit(ViewInstalled{state});
  }
  return state;
}

ViewService::ViewService(sim::Node& machine, const Options& options, const consensus::Group& group)
    : node_(machine.component(group.component)),
      options_(options),
      replica_(node_, group.replica_options(), node_, View{1, options.servers}) {
  replica_.on_leadership([this](rsm::Epoch epoch) { watch_primary(epoch); });
  replica_.serve<Alive>(
      [this](const Alive&, const rsm::Caller& caller) { return on_heartbeat(caller.node); });
  replica_.serve<Promote>(
      [this](const Promote& request, const rsm::Caller&) { return promote(request); });
}

// Runs while this replica leads `epoch`. A new leader has heard no heartbeats, which says nothing
// about the primary, so it first waits for a whole timeout.
void ViewService::watch_primary(rsm::Epoch epoch) {
  announced_early_ = {};
  for (const sim::NodeId server : options_.servers)
    last_contact_[server] = node_.clock().monotonic();
  while (options_.fails_over) {
    node_.sleep(options_.heartbeat);
    if (!replica_.leads(epoch)) return;
    const sim::Duration silence = node_.clock().monotonic() - last_contact_[view().members.front()];
    if (silence > options_.failure_timeout) replace_primary(epoch, {});
  }
}

// Responds without a read barrier. A deposed leader may return an old view, which servers ignore.
rsm::Result<View> ViewService::on_heartbeat(sim::NodeId from) {
  if (replica_.epoch() == 0) return rsm::Status::not_leader;
  last_contact_[from] = node_.clock().monotonic();
  return announced_early_.number > view().number ? announced_early_ : view();
}

// A retry finds the promotion done, and does not repeat it.
rsm::Result<Promoted> ViewService::promote(const Promote& request) {
  const rsm::Epoch epoch = replica_.epoch();
  if (epoch == 0) return rsm::Status::not_leader;
  const auto is_done = [&] {
    return view().number > request.view && view().members.front() == request.server;
  };
  if (!is_done()) replace_primary(epoch, request.server);
  if (!replica_.leads(epoch)) return rsm::Status::unknown;
  return Promoted{is_done()};
}

// Fails over to `successor` if given, and otherwise to the most up-to-date backup. If all backups
// acknowledge each update, any of them has every acknowledged update. With fewer acknowledgments,
// possibly only the most up-to-date backup does.
//
// No server may learn of the new view before it is committed. If this leader failed in between, its
// successor would know nothing of the view, and could give the same number to another one.
void ViewService::replace_primary(rsm::Epoch epoch, std::optional<sim::NodeId> successor) {
  const View old = view();
  std::vector<Candidate> candidates = stop(old);
  const auto is_successor = [&](const Candidate& candidate) {
    return candidate.server == successor;
  };
  const bool is_available = !successor || std::ranges::any_of(candidates, is_successor);
  if (!replica_.leads(epoch) || view().number != old.number) return;
  if (candidates.empty() || !is_available) return;
  if (options_.rules.promote_most_up_to_date) {
    std::ranges::stable_sort(candidates, std::greater<>(), &Candidate::standing);
  }
  std::stable_partition(candidates.begin(), candidates.end(), is_successor);
  View next{old.number + 1, {}};
  for (const Candidate& candidate : candidates) next.members.push_back(candidate.server);
  last_contact_[next.members.front()] = node_.clock().monotonic();
  if (!options_.rules.view_is_committed_first) announced_early_ = next;
  node_.reached("backups_stopped");
  replica_.propose(epoch, Propose{next});
}

// Stops the backups of `view` and returns those that responded, in view order. They do not serve
// again until there is a new view.
std::vector<ViewService::Candidate> ViewService::stop(const View& view) {
  std::vector<sim::NodeId> others =
      options_.rules.primary_from_last_view ? view.members : options_.servers;
  std::erase(others, view.members.front());
  const auto round = call_all(node_.machine(), others, Stop{view.number}, options_.round_timeout);
  round->wait_for_all();
  std::vector<Candidate> candidates;
  for (const sim::NodeId server : others) {
    for (const auto& response : round->responses()) {
      if (response.from == server) candidates.push_back({server, response.reply});
    }
  }
  return candidates;
}

}  // namespace ordeal::protocols::primary_backup
