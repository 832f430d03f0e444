#include "tools/backends/maelstrom/services.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <string>
#include <utility>

#include "tools/backends/maelstrom/wire.hpp"

namespace ordeal::tools {
namespace {

// A key-value map. Keys may be any JSON value and are compared by their serialized text.
class KeyValues {
 public:
  struct Entry {
    Json value;
    std::uint64_t stamp = 0;  // logical time of the last write, for merging
  };

  // Executes `request` and returns the response. Sets `changed` if it wrote to the map.
  Json apply(const Json& request, bool& changed) {
    const std::string type = request.at("type");
    const std::string key = compact_json(request.value("key", Json()));
    const auto found = entries_.find(key);
    if (type == "write") return store(request, key, request.value("value", Json()), changed);
    if (type != "read" && type != "cas") {
      return error_response(request, 10,
                            "a key-value store supports read, write and cas, not " + type);
    }
    const bool creates = type == "cas" && request.value("create_if_not_exists", false);
    if (found == entries_.end() && !creates) {
      return error_response(request, 20, "key does not exist");
    }
    if (type == "read") {
      Json response = response_to(request, "read_ok");
      response["value"] = found->second.value;
      return response;
    }
    const Json expected = request.value("from", Json());
    if (found != entries_.end() && found->second.value != expected) {
      return error_response(request, 22,
                            "current value " + compact_json(found->second.value) + " is not " +
                                compact_json(expected));
    }
    return store(request, key, request.value("to", Json()), changed);
  }

  // Merges `other` into this map; the last writer wins.
  void merge(const KeyValues& other) {
    clock_ = std::max(clock_, other.clock_);
    for (const auto& [key, entry] : other.entries_) {
      Entry& mine = entries_[key];
      if (mine.stamp < entry.stamp) mine = entry;
    }
  }

 private:
  Json store(const Json& request, const std::string& key, Json value, bool& changed) {
    entries_[key] = {std::move(value), ++clock_};
    changed = true;
    return response_to(request, request.at("type").get<std::string>() + "_ok");
  }

  std::map<std::string, Entry> entries_;
  std::uint64_t clock_ = 0;
};

// Base class for services, which answer each request immediately in arrival order.
class Service {
 public:
  using Handles = sim::Handles<WireMessage>;
  explicit Service(sim::Node& node) : node_(node) {}
  virtual ~Service() = default;
  void on(const WireMessage& message, sim::NodeId from) {
    const Json request = Json::parse(message.body);
    node_.send(from, to_payload(node_.name(), response(request, message.source)));
  }

 protected:
  sim::Node& node() { return node_; }

 private:
  virtual Json response(const Json& request, const std::string& client) = 0;
  sim::Node& node_;
};

class Linearizable final : public Service {
 public:
  using Service::Service;

 private:
  Json response(const Json& request, const std::string& /*client*/) override {
    bool changed = false;
    return state_.apply(request, changed);
  }
  KeyValues state_;
};

// A sequentially consistent store. A request that writes nothing may see any of the last 32 states,
// but never one older than its client has already seen.
class Sequential final : public Service {
 public:
  using Service::Service;

 private:
  Json response(const Json& request, const std::string& client) override {
    constexpr std::size_t kStates = 32;
    std::uint64_t& seen = seen_[client];
    seen = std::max(seen, newest_ + 1 - states_.size());
    const std::uint64_t chosen = seen + node().draw_below("state", newest_ - seen + 1);
    bool changed = false;
    KeyValues state = states_[states_.size() - 1 - (newest_ - chosen)];
    Json old_response = state.apply(request, changed);
    seen = chosen;
    if (!changed) return old_response;
    state = states_.back();
    changed = false;
    Json response = state.apply(request, changed);
    seen = newest_;
    if (!changed) return response;
    states_.push_back(std::move(state));
    if (states_.size() > kStates) states_.pop_front();
    seen = ++newest_;
    return response;
  }

  std::deque<KeyValues> states_ = {KeyValues()};  // oldest first
  std::uint64_t newest_ = 0;                      // version of the last state
  std::map<std::string, std::uint64_t> seen_;     // latest version seen, by client
};

// An eventually consistent store with two replicas. Each request goes to a random replica, and the
// replicas merge at random.
class Eventual final : public Service {
 public:
  using Service::Service;

 private:
  Json response(const Json& request, const std::string& /*client*/) override {
    const std::uint64_t source = node().draw_below("source", replicas_.size());
    const std::uint64_t target = node().draw_below("target", replicas_.size());
    if (source != target) replicas_[target].merge(replicas_[source]);
    bool changed = false;
    return replicas_[node().draw_below("replica", replicas_.size())].apply(request, changed);
  }
  std::array<KeyValues, 2> replicas_;
};

class Timestamps final : public Service {
 public:
  using Service::Service;

 private:
  Json response(const Json& request, const std::string& /*client*/) override {
    Json response = response_to(request, "ts_ok");
    response["ts"] = next_++;
    return response;
  }
  std::int64_t next_ = 0;
};

constexpr std::array<std::string_view, 4> kServices = {"lin-kv", "seq-kv", "lww-kv", "lin-tso"};

}  // namespace

std::span<const std::string_view> service_names() { return kServices; }

void add_services(sim::World& world, std::string_view name) {
  const auto add = [&](std::string_view service, std::shared_ptr<const sim::ProgramFactory> boot) {
    if (name != "all" && name != service) return;
    world.start(world.add_node(std::string(service), std::move(boot)).id());
  };
  add(kServices[0], sim::runs<Linearizable>());
  add(kServices[1], sim::runs<Sequential>());
  add(kServices[2], sim::runs<Eventual>());
  add(kServices[3], sim::runs<Timestamps>());
}

}  // namespace ordeal::tools
