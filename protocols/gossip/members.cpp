#include "protocols/gossip/members.hpp"

#include <algorithm>
#include <bit>

#include "protocols/gossip/facts.hpp"
#include "protocols/lib/round.hpp"

namespace ordeal::protocols::gossip {

Members::Members(sim::Node& node, const Options& options) : node_(node), options_(options) {
  const sim::Duration now = node_.clock().monotonic();
  for (const sim::NodeId member : options_.nodes) members_[member].since = now;
  const auto self = std::ranges::find(options_.nodes, node_.id());
  turn_ = static_cast<std::size_t>(self - options_.nodes.begin());
}

void Members::start() {
  if (options_.detector == Detector::swim) return node_.spawn("pings", [this] { ping_for_ever(); });
  for (const sim::NodeId other : options_.nodes) {
    if (other == node_.id()) continue;
    arrivals_.try_emplace(other, node_.clock().monotonic(), options_.period);
  }
  node_.spawn("heartbeats", [this] { beat_for_ever(); });
}

// Failure detection

void Members::ping_for_ever() {
  while (true) {
    node_.sleep(options_.period);
    if (options_.rules.suspicion_ends) end_suspicions();
    const sim::NodeId target = next();
    if (target != node_.id()) ping(target);
  }
}

// Returns the next ping target, or this node's id if there is none. Round-robin selection, unlike
// random selection, bounds the time to detect a crash.
sim::NodeId Members::next() {
  for (std::size_t tries = 0; tries < options_.nodes.size(); ++tries) {
    turn_ = (turn_ + 1) % options_.nodes.size();
    const sim::NodeId target = options_.nodes[turn_];
    // Dead members must still be pinged. If a partition outlasts the suspicion timeout, each side
    // declares the other dead, and without these pings they would never rediscover each other.
    const bool is_asked = options_.rules.dead_are_asked || !holds_dead(target);
    if (target != node_.id() && is_asked) return target;
  }
  return node_.id();
}

void Members::ping(sim::NodeId target) {
  const Belief before = members_.at(target).belief;
  const auto ack = node_.call(target, Ping{news_for(target)}, options_.answer_timeout);
  if (ack) return hear(ack->news);
  if (before.standing != Standing::alive || others_hear(target)) return;
  // If the target has refuted another suspicion in the meantime, this suspicion has an older
  // incarnation number and is ignored.
  learn(target, {before.incarnation, Standing::suspect});
}

// Probes `target` indirectly, since only this node's link to it may be broken or slow. Returns true
// if any helper relays an ack.
bool Members::others_hear(sim::NodeId target) {
  std::vector<sim::NodeId> helpers;
  const std::size_t count = options_.nodes.size();
  const std::size_t first = node_.draw_below("helper", count);
  for (std::size_t i = 0; i < count && helpers.size() < options_.helpers; ++i) {
    const sim::NodeId helper = options_.nodes[(first + i) % count];
    if (helper == node_.id() || helper == target || holds_dead(helper)) continue;
    helpers.push_back(helper);
  }
  const auto round = ask_all(node_, helpers, AskPing{target}, 3 * options_.answer_timeout);
  if (!round->wait_for(1)) return false;
  hear(round->answers().front().reply.news);
  return true;
}

Ack Members::on(const Ping& ping, sim::NodeId from) {
  hear(ping.news);
  return {news_for(from)};
}

std::optional<Ack> Members::on(const AskPing& request, sim::NodeId from) {
  const auto ack =
      node_.call(request.target, Ping{news_for(request.target)}, options_.answer_timeout);
  if (!ack) return std::nullopt;
  hear(ack->news);
  return Ack{news_for(from)};
}

void Members::end_suspicions() {
  const sim::Duration now = node_.clock().monotonic();
  for (const auto& [who, member] : members_) {
    const bool is_over = now - member.since >= options_.suspicion;
    if (member.belief.standing != Standing::suspect || !is_over) continue;
    learn(who, {member.belief.incarnation, Standing::dead});
  }
}

// Dissemination

void Members::hear(const News& news) {
  for (const auto& [who, belief] : news) learn(who, belief);
}

void Members::learn(sim::NodeId who, Belief heard) {
  Member& member = members_.at(who);
  // Disseminate our own status again whenever we are accused. An earlier refutation may have
  // stopped spreading while the accuser was paused, and so never reached it.
  if (who == node_.id() && heard.standing != Standing::alive) member.told = 0;
  if (heard <= member.belief) return;
  if (member.belief.standing == Standing::dead && !options_.rules.later_incarnation_wins) return;
  if (who == node_.id() && heard.standing != Standing::alive) {
    if (!options_.rules.accused_refutes) return;
    heard = {heard.incarnation + 1, Standing::alive};
  }
  member = {heard, node_.clock().monotonic(), 0};
  node_.note(Believes{who, heard});
}

// Returns the updates to piggyback on a message to `to`. Each update is sent O(log n) times, enough
// to reach every member with high probability (SWIM paper, section 4.1). A message to a suspect or
// dead member always includes that status, so that the member can refute it.
News Members::news_for(sim::NodeId to) {
  const auto retransmit_limit = static_cast<std::uint64_t>(3 * std::bit_width(members_.size()));
  News news;
  for (auto& [who, member] : members_) {
    const bool is_accused = who == to && member.belief.standing != Standing::alive;
    const bool is_news = member.belief != Belief{} && member.told < retransmit_limit;
    if (!is_news && !is_accused) continue;
    ++member.told;
    news.emplace_back(who, member.belief);
  }
  return news;
}

}  // namespace ordeal::protocols::gossip
