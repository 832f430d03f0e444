#include "tools/course/checks/shard_placement.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <set>

#include "tools/backends/maelstrom/wire.hpp"

namespace ordeal::tools {
namespace {

class ShardPlacementProperties final : public MessageProperties {
 public:
  ShardPlacementProperties(const protocols::Cluster& cluster, ExecState& state)
      : MessageProperties(cluster, state, std::chrono::seconds(20)), reported_(state.reported) {}

  void finish() override {
    if (!is_healed()) return;
    const auto check = [&](std::size_t property, const Problem& problem, bool has_evidence) {
      if (!problem && !has_evidence) return;
      expect(property, !problem, [&] { return *problem + ", " + deadline_text(); });
    };
    const bool is_configured = last_request_ != 0;
    const bool has_keys = std::ranges::any_of(cluster_.nodes, [this](sim::NodeId id) {
      const auto stored = stored_keys(id);
      return stored && !stored->empty();
    });
    check(configured_, unanswered_request(), is_configured);
    check(at_owner_, missing_key(), has_keys && !written_.empty());
    check(deleted_, leftover_key(), has_keys && is_configured);
    MessageProperties::finish();
  }

 private:
  using Problem = std::optional<std::string>;  // the description of a violation, if there is one

  static std::string group_of(const std::string& node) {
    return node.substr(0, node.find_last_not_of("0123456789") + 1);
  }

  // Returns the `keys` that a node has reported, as integers or strings, or nullopt if it has not
  // reported a list.
  std::optional<std::set<std::int64_t>> stored_keys(sim::NodeId node) const {
    const auto state = reported_.find(node);
    if (state == reported_.end() || !state->second.others.contains("keys")) return std::nullopt;
    const Json list = Json::parse(state->second.others.at("keys"), nullptr, false);
    if (!list.is_array()) return std::nullopt;
    std::set<std::int64_t> keys;
    for (const Json& key : list) {
      const std::string text = key.is_string() ? key.get<std::string>() : compact_json(key);
      std::int64_t number = -1;
      std::from_chars(text.data(), text.data() + text.size(), number);
      if (number >= 0) keys.insert(number);
    }
    return keys;
  }

  void on_message(const ObservedMessage& message) override {
    const Json& body = message.body;
    if (message.peer != "operator") return;
    if (message.is_sent) {
      is_answered_ |= integer_field(body, "in_reply_to").value_or(last_request_) == last_request_;
      return;
    }
    const Json owners = body.value("owners", Json());
    const std::int64_t id = integer_field(body, "msg_id").value_or(0);
    if (id <= last_request_ || !owners.is_array() || owners.empty()) return;
    last_request_ = id;
    is_answered_ = false;
    owners_ = owners;
  }

  void on_response(const std::string&, const Json& request, const Json& response) override {
    if (response["type"] == "write_ok") written_.insert(*integer_field(request, "key"));
  }

  bool is_settled() const override {
    return !unanswered_request() && !missing_key() && !leftover_key();
  }

  const Json& owner_of(std::int64_t key) const {
    return owners_[static_cast<std::size_t>(key) % owners_.size()];
  }

  Problem unanswered_request() const {
    if (is_answered_) return std::nullopt;
    return "the configuration " + compact_json(owners_) + " is not acknowledged";
  }

  Problem missing_key() const {
    for (const sim::NodeId id : cluster_.nodes) {
      const std::string& node = world_.node(id).name();
      const auto stored = stored_keys(id);
      for (const std::int64_t key : written_) {
        if (owner_of(key) != group_of(node)) continue;
        if (!stored) return node + " does not report a list \"keys\" with node.watch";
        if (stored->contains(key)) continue;
        return node + " does not store key " + std::to_string(key) + ", which its group owns";
      }
    }
    return std::nullopt;
  }

  Problem leftover_key() const {
    for (const sim::NodeId id : cluster_.nodes) {
      const std::string& node = world_.node(id).name();
      for (const std::int64_t key : stored_keys(id).value_or(std::set<std::int64_t>())) {
        if (owner_of(key) == group_of(node)) continue;
        return node + " still stores key " + std::to_string(key) + ", which belongs to " +
               compact_json(owner_of(key));
      }
    }
    return std::nullopt;
  }

  const ReportedStates& reported_;
  // By shard, in the operator's latest request. The first node's group begins with all shards.
  Json owners_ = Json::array({group_of(world_.node(cluster_.nodes.front()).name())});
  std::int64_t last_request_ = 0;
  bool is_answered_ = true;
  std::set<std::int64_t> written_;

  using enum protocols::PropertyKind;
  const std::size_t configured_ = declare("configuration-acknowledged", eventually);
  const std::size_t at_owner_ = declare("owner-stores-shard", eventually);
  const std::size_t deleted_ = declare("old-owner-deletes-shard", eventually);
};

}  // namespace

std::unique_ptr<protocols::Properties> make_shard_placement_properties(
    const protocols::Cluster& cluster, ExecState& state) {
  return std::make_unique<ShardPlacementProperties>(cluster, state);
}

}  // namespace ordeal::tools
