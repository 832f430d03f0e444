// ids: a service that hands out unique ids, with three consensus groups on the same nodes. The
// leader of each of two shards counts in memory, below a limit that its group has replicated, like
// the timestamp oracle of Percolator (Peng and Dabek 2010, section 2.3). An id ends in the number
// of its shard, which the third group, the registry, assigns.
#include "ordeal/ordeal.hpp"

namespace {

using namespace ordeal;
using namespace ordeal::protocols;

struct Number {
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Number, (), (value))

struct Register {  // idempotent: a shard always gets the same number
  using Reply = Number;
  std::string shard;
};
BOOST_DESCRIBE_STRUCT(Register, (), (shard))

struct RaiseLimit {
  using Reply = Number;
  std::int64_t limit = 0;
};
BOOST_DESCRIBE_STRUCT(RaiseLimit, (), (limit))

struct NextId {
  using Reply = Number;
};
BOOST_DESCRIBE_STRUCT(NextId, (), ())

constexpr std::int64_t kShardsMax = 1000;

struct Registry {
  using Commands = sim::Handles<Register>;
  Registry(sim::Node& own_node, bool random) : node(own_node), is_random(random) {}

  Number apply(const Register& request) {
    std::int64_t number = std::ssize(state);
    if (is_random) number = static_cast<std::int64_t>(node.draw_below("number", kShardsMax));
    return {state.try_emplace(request.shard, number).first->second};
  }

  sim::Node& node;
  bool is_random;  // the variant random_number
  std::map<std::string, std::int64_t> state;
};

struct Limit {
  using Commands = sim::Handles<RaiseLimit>;
  Number apply(const RaiseLimit& raise) { return {state = std::max(state, raise.limit)}; }
  std::int64_t state = 0;  // no count at or above this has been handed out
};

// One server of a shard.
class Shard {
 public:
  Shard(sim::Node& node, const consensus::Group& group, const consensus::Group& registry,
        bool keeps_count)
      : replica_(node.component(group.component), group.replica_options()),
        registry_(registry.client(node)),
        keeps_count_(keeps_count) {
    replica_.on_leadership([this](rsm::Epoch epoch) { lead(epoch); });
    replica_.serve<NextId>([this](const NextId&, const rsm::Caller&) { return next_id(); });
  }
  void start() { replica_.start(); }

 private:
  void lead(rsm::Epoch epoch) {
    if (!keeps_count_) count_ = replica_.machine().state;  // skips the counts of earlier leaders
    while (!number_ && replica_.leads(epoch)) {
      const auto number = registry_.call(Register{replica_.node().component_name()});
      if (number) number_ = number->value;
    }
  }

  rsm::Result<Number> next_id() {
    const rsm::Epoch epoch = replica_.epoch();
    if (epoch == 0 || !number_) return rsm::Status::not_leader;
    const std::int64_t count = count_++;
    if (count >= replica_.machine().state) {
      const auto raised = replica_.propose(epoch, RaiseLimit{count + 10});
      if (!raised) return raised.status;
    }
    return Number{count * kShardsMax + *number_};
  }

  rsm::Replica<Limit> replica_;
  rsm::ServiceClient registry_;
  const bool keeps_count_;  // the variant keep_count
  std::optional<std::int64_t> number_;
  std::int64_t count_ = 0;  // only the leader's is meaningful
};

// The program of every node: one replica of each group.
class Server {
 public:
  Server(sim::Node& node, const std::vector<consensus::Group>& groups, const std::string& variant)
      : registry_(node.component("registry"), groups[0].replica_options(), node,
                  variant == "random_number"),
        shard1_(node, groups[1], groups[0], variant == "keep_count"),
        shard2_(node, groups[2], groups[0], variant == "keep_count") {}
  void start() {
    registry_.start();
    shard1_.start();
    shard2_.start();
  }

 private:
  rsm::Replica<Registry> registry_;
  Shard shard1_;
  Shard shard2_;
};

class IdClient final : public Client {
 public:
  explicit IdClient(rsm::ServiceClient shard) : shard_(std::move(shard)) {}
  Outcome perform(const Operation& operation) override {
    shard_.pin(operation.through);
    const auto id = shard_.call(NextId{});  // a retry only wastes an id
    return id ? Outcome::ok(id->value) : Outcome::in_doubt("timeout");
  }

 private:
  rsm::ServiceClient shard_;
};

const std::vector<std::string> kComponents = {"registry", "shard1", "shard2"};

std::vector<consensus::Group> groups_of(const Cluster& cluster) {
  std::vector<consensus::Group> groups(kComponents.size(), consensus::group_of(cluster));
  for (std::size_t i = 0; i < groups.size(); ++i) groups[i].component = kComponents[i];
  return groups;
}

}  // namespace

int main(int argc, char** argv) {
  ProtocolSpec spec = consensus::service_spec("ids", "unique ids from two shards", {"unique-ids"},
                                              nullptr, {"Register", "NextId", "Number"});
  spec.variants = {{"keep_count", "a new leader continues from its own count"},
                   {"random_number", "the registry draws a shard's number in apply()"}};
  spec.vocabulary.components = [](const Settings&) { return kComponents; };
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Server>(groups_of(cluster), cluster.variant);
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& options) {
    const consensus::Group shard = groups_of(cluster)[process % 2 == 1 ? 1 : 2];
    return std::make_unique<IdClient>(shard.client(machine, process, options));
  };
  spec.properties = [](const Cluster& cluster) {
    auto properties = std::make_unique<CombinedProperties>();
    for (const consensus::Group& group : groups_of(cluster)) {
      group.add_properties(*properties, cluster.world);
    }
    return properties;
  };
  return tools::run_cli(argc, argv, {spec});
}
