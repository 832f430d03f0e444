#include "protocols/lease_lock/properties.hpp"

#include <algorithm>

namespace ordeal::protocols::lease_lock {
namespace {

std::string text(Token token) { return "token " + std::to_string(token); }

}  // namespace

LockProperties::LockProperties(const Cluster& cluster)
    : WorldProperties(cluster.world),
      one_lease_at_a_time_(declare("one-lease-at-a-time", PropertyKind::always)),
      tokens_increase_(declare("tokens-increase", PropertyKind::always)),
      files_are_fenced_(declare("files-are-fenced", PropertyKind::always)),
      lock_changed_hands_(declare("lock-changed-hands", PropertyKind::sometimes)) {
  world_.watch<Granted>([this](const Granted& event, sim::Node&) { on_granted(event); });
  world_.watch<LockReleased>([this](const LockReleased& event, sim::Node&) {
    Granted& last = last_granted_[event.lock];
    if (last.token == event.token) last.until_ns = 0;
  });
  world_.watch<WriteAccepted>([this](const WriteAccepted& event, sim::Node& file_server) {
    const Token greatest = greatest_synced_token_[event.file];
    expect(files_are_fenced_, event.token >= greatest, [&] {
      return file_server.name() + " let " + text(event.token) + " write " + event.file + " after " +
             text(greatest);
    });
  });
  world_.watch<WriteSynced>([this](const WriteSynced& event, sim::Node&) {
    Token& greatest = greatest_synced_token_[event.file];
    greatest = std::max(greatest, event.token);
  });
}

void LockProperties::on_granted(const Granted& event) {
  Granted& last = last_granted_[event.lock];
  const bool is_free = event.from_ns >= last.until_ns || last.holder == event.holder;
  expect(one_lease_at_a_time_, is_free, [&] {
    return "process " + std::to_string(event.holder) + " got " + event.lock + " while process " +
           std::to_string(last.holder) + " had a lease on it, with " + text(last.token);
  });
  expect(tokens_increase_, event.token > last.token, [&] {
    return event.lock + " was granted with " + text(event.token) + " after " + text(last.token);
  });
  if (last.token != 0 && last.holder != event.holder) held(lock_changed_hands_);
  last = event;
}

}  // namespace ordeal::protocols::lease_lock
