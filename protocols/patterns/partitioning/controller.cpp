#include "protocols/patterns/partitioning/controller.hpp"

namespace ordeal::protocols::partitioning {

Controller::Controller(sim::Node& node, const Options& options)
    : node_(node), options_(options), log_(node, "layout") {
  log_.recover([this](const CurrentLayout& record) { current_ = record; });
}

void Controller::start() {
  node_.emit(current_);
  while (true) {
    if (current_.is_complete) {
      request_arrived_.wait([this] { return requested_.has_value(); });
      CurrentLayout next{current_.layout, false};
      next.layout.push_back(*requested_);
      commit(next);
      requested_.reset();
    }
    move_keys();
    commit({current_.layout, true});
  }
}

void Controller::on(const Rebalance& rebalance, sim::NodeId) {
  if (requested_ || !current_.is_complete || rebalance.epoch != current_.layout.size() + 1) return;
  requested_ = rebalance.change;
  request_arrived_.notify_all();
}

void Controller::commit(const CurrentLayout& next) {
  log_.append(next);
  log_.sync();
  current_ = next;
  node_.emit(current_);
}

template <class Message>
typename Message::Reply Controller::call_until_answered(sim::NodeId server,
                                                        const Message& message) {
  while (true) {
    if (auto reply = node_.call(server, message, options_.request_timeout)) return *reply;
    node_.sleep(options_.request_timeout / 4);  // A refused call fails at once.
  }
}

void Controller::move_keys() {
  placement_.advance(current_.layout);
  std::vector<sim::NodeId> servers = placement_.members();
  if (!current_.layout.back().joins) servers.push_back(current_.layout.back().server);
  std::map<sim::NodeId, Rows> arriving;
  for (const sim::NodeId server : servers) {
    for (auto& [key, row] : call_until_answered(server, Release{current_.layout}).rows)
      arriving[placement_.owner(key)][key] = std::move(row);
  }
  node_.reached("all_released");
  for (const sim::NodeId server : servers)
    call_until_answered(server, Acquire{placement_.epoch(), arriving[server]});
  node_.reached("all_acquired");
  for (const sim::NodeId server : servers) call_until_answered(server, Drop{placement_.epoch()});
}

}  // namespace ordeal::protocols::partitioning
