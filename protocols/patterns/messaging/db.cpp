#include "protocols/patterns/messaging/db.hpp"

namespace ordeal::protocols::messaging {

Database::Database(sim::Node& node, const Options& options)
    : node_(node), options_(options), journal_(node, options.disk_copies) {
  for (const Record& record : journal_.records()) replay(record);
}

void Database::start() {
  if (journal_.durable() > 0) node_.emit(Recovered{journal_.durable()});
}

Applied Database::on(const Apply& request, sim::NodeId from) {
  const std::optional<Message> message = verified(node_, options_, request.message);
  if (!message) return {Status::corrupt};
  const std::uint64_t subscription = options_.subscription_of(from);
  const sim::Duration now = wall_time(node_);
  if (request.action != Action::effect && ids_of(subscription).contains(message->id, now)) {
    if (options_.rules.duplicate_awaits_original) journal_.sync();
    node_.emit(Progress{Stage::deduplicated, *message, subscription});
    return {Status::duplicate};
  }
  if (request.action == Action::lookup) return {Status::ok};
  const Record record{Stage::processed, *message, now, subscription, 0, request.action, from};
  journal_.append(record);
  replay(record);
  node_.reached("applied_unsynced");
  journal_.sync();
  if (record.has_effect()) node_.emit(Progress{Stage::processed, *message, subscription});
  return {Status::ok};
}

Row Database::on(const Query& request, sim::NodeId) {
  const Table& table = tables_[options_.subscription_of(request.consumer)];
  const auto found = table.find(request.key);
  const Message state = found == table.end()
                            ? Message{"", Function::remove, request.key}
                            : Message{"", Function::write, request.key, found->second};
  journal_.sync();  // the value may be that of an uncommitted transaction
  return {sealed(state)};
}

IdWindow& Database::ids_of(std::uint64_t subscription) {
  const std::uint64_t owner = options_.rules.ids_per_subscription ? subscription : 0;
  return ids_.try_emplace(owner, options_).first->second;
}

void Database::replay(const Record& record) {
  const Message& message = record.message;
  if (record.action != Action::effect) ids_of(record.subscription).add(message.id, record.time);
  if (!record.has_effect()) return;
  Table& table = tables_[record.subscription];
  if (message.function == Function::remove) {
    table.erase(message.key);
    return;
  }
  // Unsigned addition wraps around instead of overflowing.
  const auto before = message.function == Function::add ? table[message.key] : 0;
  table[message.key] = static_cast<std::int64_t>(static_cast<std::uint64_t>(before) +
                                                 static_cast<std::uint64_t>(message.value));
}

}  // namespace ordeal::protocols::messaging
