#include "protocols/primary_backup/view_service.hpp"

#include <algorithm>

#include "protocols/lib/round.hpp"
#include "protocols/primary_backup/events.hpp"

namespace ordeal::protocols::primary_backup {

ViewService::ViewService(sim::Node& node, const Options& options)
    : node_(node), options_(options), view_{1, options.servers} {}

void ViewService::start() {
  if (options_.fails_over) node_.spawn("watch", [this] { watch_leader(); });
}

void ViewService::watch_leader() {
  while (true) {
    node_.sleep(options_.heartbeat);
    const sim::Duration silence = node_.clock().monotonic() - last_contact_[view_.members.front()];
    if (silence > options_.failure_timeout) replace_leader({});
  }
}

View ViewService::on(const Alive&, sim::NodeId from) {
  last_contact_[from] = node_.clock().monotonic();
  return view_;
}

// The first proposal for the next view number wins. A losing proposer learns the current view from
// the response and can propose again.
View ViewService::on(const Propose& proposal, sim::NodeId from) {
  last_contact_[from] = node_.clock().monotonic();
  if (proposal.next.number == view_.number + 1) {
    view_ = proposal.next;
    node_.emit(ViewInstalled{view_, 0});
  }
  return view_;
}

Promoted ViewService::on(const Promote& request, sim::NodeId) {
  const std::uint64_t before = view_.number;
  replace_leader(request.server);
  return {view_.number > before && view_.members.front() == request.server};
}

// Fails over to `successor` if given, and otherwise to the most up-to-date backup. If all backups
// acknowledge each update, any of them has every acknowledged update. With fewer acknowledgments,
// possibly only the most up-to-date backup does.
void ViewService::replace_leader(std::optional<sim::NodeId> successor) {
  const View old = view_;
  std::vector<Candidate> candidates = stop(old);
  const auto is_successor = [&](const Candidate& one) { return one.server == successor; };
  const bool is_available = !successor || std::ranges::any_of(candidates, is_successor);
  if (view_.number != old.number || candidates.empty() || !is_available) return;
  if (options_.rules.promote_most_up_to_date) {
    std::ranges::stable_sort(candidates, std::greater<>(), &Candidate::standing);
  }
  std::stable_partition(candidates.begin(), candidates.end(), is_successor);
  view_ = {old.number + 1, {}};
  for (const Candidate& candidate : candidates) view_.members.push_back(candidate.server);
  last_contact_[view_.members.front()] = node_.clock().monotonic();
  node_.emit(ViewInstalled{view_, candidates.size()});
}

// Stops the backups of `view` and returns those that responded, in view order. They do not serve
// again until there is a new view.
std::vector<ViewService::Candidate> ViewService::stop(const View& view) {
  std::vector<sim::NodeId> others =
      options_.rules.primary_from_last_view ? view.members : options_.servers;
  std::erase(others, view.members.front());
  const auto round = call_all(node_, others, Stop{view.number}, options_.round_timeout);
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
