#include "protocols/patterns/upgrades/storage.hpp"

#include <algorithm>

namespace ordeal::protocols::upgrades {

Store::Store(sim::Node& node, const Options& options) : node_(node), log_(node, "records") {
  log_.recover([this](const Change& change) { apply(change); });
  if (options.cluster_release > cluster_release_) append({std::nullopt, options.cluster_release});
}

Row Store::on(const Get& get, sim::NodeId) {
  const auto found = rows_.find(get.key);
  Row row = found != rows_.end() ? found->second : Row{};
  row.cluster_release = cluster_release_;
  log_.sync();
  return row;
}

Ack Store::on(const Put& put, sim::NodeId) {
  const bool is_duplicate = put.id.serial != 0 && put.id.serial <= serials_[put.id.session];
  if (!is_duplicate) {
    if (put.revision != rows_[put.key].revision) return {false};
    append({put, {}});
    node_.emit(Stored{put.key, put.record});
    node_.reached("record_unsynced");
  }
  log_.sync();
  return {};
}

Ack Store::on(const Finalize& finalize, sim::NodeId) {
  const Ack ack{finalize.release >= cluster_release_};
  append({std::nullopt, finalize.release});
  log_.sync();
  return ack;
}

Keys Store::on(const ListKeys&, sim::NodeId) {
  Keys result;
  for (const auto& [key, row] : rows_) result.keys.push_back(key);
  log_.sync();  // Otherwise a backfill could create an empty record for a write that a crash undid.
  return result;
}

void Store::append(const Change& change) {
  log_.append(change);
  apply(change);
}

void Store::apply(const Change& change) {
  cluster_release_ = std::max(cluster_release_, change.cluster_release);
  if (!change.put) return;
  const Put& put = *change.put;
  rows_[put.key] = {put.record, put.revision + 1};
  if (put.id.serial != 0) serials_[put.id.session] = put.id.serial;
}

Registry::Registry(sim::Node& node, const Options& options)
    : options_(options), log_(node, "schemas") {
  log_.recover([this](const Definition& definition) { definitions_.push_back(definition); });
}

Registration Registry::on(const Register& request, sim::NodeId) {
  const auto index = static_cast<std::size_t>(std::ranges::find(definitions_, request.definition) -
                                              definitions_.begin());
  if (index == definitions_.size()) {
    if (auto rejection = find_rejection(schema_of(request.definition))) return {0, *rejection};
    definitions_.push_back(request.definition);
    log_.append(request.definition);
  }
  if (options_.rules.registry_syncs) log_.sync();
  return {index + 1, ""};
}

LookupResult Registry::on(const Lookup& lookup, sim::NodeId) {
  if (lookup.id > definitions_.size()) return {};
  return {definitions_[lookup.id - 1]};
}

std::optional<std::string> Registry::find_rejection(const Schema& candidate) const {
  const Compatibility required = options_.compatibility.value_or(Compatibility{});
  for (std::size_t id = definitions_.size(); id > 0; --id) {
    const Schema earlier = schema_of(definitions_[id - 1]);
    const std::string subject = " compatible with schema " + std::to_string(id) + ": ";
    if (const auto reason = find_incompatibility(candidate, earlier);
        reason && required.is_backward)
      return "it is not backward" + subject + *reason;
    if (const auto reason = find_incompatibility(earlier, candidate); reason && required.is_forward)
      return "it is not forward" + subject + *reason;
    if (!required.is_transitive) break;
  }
  return std::nullopt;
}

}  // namespace ordeal::protocols::upgrades
