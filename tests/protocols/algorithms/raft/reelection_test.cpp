// Tests a server that leads, is deposed, loses entries and then leads again. Requests and syncs
// from its earlier term complete in the new term and must not count. The other two servers are
// scripted, so that each response arrives at the worst time.
#include <doctest/doctest.h>

#include <functional>
#include <memory>
#include <optional>

#include "protocols/algorithms/raft/api.hpp"
#include "protocols/algorithms/raft/raft.hpp"
#include "sim/world.hpp"
#include "tests/protocols/algorithms/raft/cluster.hpp"

namespace ordeal::tests {
namespace {

using namespace std::chrono_literals;
using namespace protocols::raft;

using Answer = std::function<std::optional<AppendEntriesReply>(sim::Node&, const AppendEntries&)>;

// A scripted server that grants every vote and answers AppendEntries through a callback.
class ScriptedServer {
 public:
  using Handles = sim::Handles<RequestVote, AppendEntries>;
  ScriptedServer(sim::Node& node, const Answer* answer) : node_(node), answer_(*answer) {}
  Vote on(const RequestVote& request, sim::NodeId) { return {request.term, true}; }
  std::optional<AppendEntriesReply> on(const AppendEntries& request, sim::NodeId) {
    return answer_(node_, request);
  }

 private:
  sim::Node& node_;
  const Answer& answer_;
};

AppendEntriesReply accept(const AppendEntries& request) {
  return {request.term, true, request.previous.index + request.entries.size() + 1};
}

// Runs n1 with two scripted peers. Its disk syncs take 1 ms unless overridden in `syncs`.
class Stage {
 public:
  Stage(Answer n2, sim::Overrides syncs)
      : n2_(std::move(n2)), world(options(std::move(syncs))), n1(world.add_node("n1", boot())) {
    world.add_node("n2", sim::runs<ScriptedServer>(&n2_));
    world.add_node("n3", sim::runs<ScriptedServer>(&n3_));
    sim::Node& client = world.add_node("c1");
    for (std::uint32_t i = 0; i < 4; ++i) world.start(sim::NodeId{i});
    REQUIRE(run_until([&] { return leads(1); }));
    send_commands(client);
    world.run_for(60ms);
    REQUIRE(raft().log().last_index() == 6);
    // n3 leads term 2 and replaces n1's six entries with one of its own.
    const AppendEntries other{2, sim::NodeId{2}, {}, {Entry{2}}, 0};
    world.node(sim::NodeId{2}).send(n1.id(), other);
    REQUIRE(run_until([&] { return raft().log().last_index() == 1; }));
    REQUIRE(run_until([&] { return leads(3); }));
    send_commands(client);
    REQUIRE(run_until([&] { return raft().log().last_index() == 7; }));
  }

  const Raft& raft() const { return *n1.program<Raft>(); }

 private:
  Answer n2_;
  Answer n3_ = [](sim::Node&, const AppendEntries&) { return std::nullopt; };

  static sim::WorldOptions options(sim::Overrides syncs) {
    sim::WorldOptions options;
    options.network.latency = sim::Distribution::constant(1ms);
    options.disk.sync_latency = sim::Distribution::constant(1ms);
    options.overrides = std::move(syncs);
    return options;
  }
  static std::shared_ptr<const sim::ProgramFactory> boot() {
    Options options;
    options.servers = {sim::NodeId{0}, sim::NodeId{1}, sim::NodeId{2}};
    options.election_timeout = sim::Distribution::constant(20ms);
    options.heartbeat = 10ms;
    options.rpc_timeout = 10s;
    return protocols::key_value::server(protocols::raft::replica_options(options));
  }
  bool leads(Term term) const {
    const Raft* server = n1.program<Raft>();
    return server != nullptr && server->role() == Role::leader && server->current_term() == term;
  }
  bool run_until(const std::function<bool()>& holds) {
    const sim::Time end = world.now() + 1s;
    while (!holds() && world.now() < end) world.step();
    return holds();
  }
  void send_commands(sim::Node& client) {
    for (int i = 0; i < 5; ++i) {
      client.send(n1.id(), tests::raft::write_command(i, {7, ++serial_}));
    }
  }
  std::uint64_t serial_ = 0;

 public:
  sim::World world;
  sim::Node& n1;
};

TEST_CASE("a response from an earlier term is ignored for the current log") {
  const Answer late = [](sim::Node& n2, const AppendEntries& request) {
    if (request.term == 3) return std::optional<AppendEntriesReply>();
    if (request.entries.size() < 6) {
      n2.sleep(30ms);  // wait until n1 has all commands, then request them
      return std::optional(AppendEntriesReply{request.term, false, 1});
    }
    n2.sleep(300ms);
    return std::optional(accept(request));  // six entries of term 1
  };
  Stage stage(late, {});
  stage.world.run_for(500ms);
  CHECK(stage.raft().commit_index() == 0);  // only n1 has entries of term 3
}

// n2 immediately accepts all entries of term 3. A majority also needs n1, which counts only when
// its disk, slow in that term, has synced.
const Answer kEager = [](sim::Node&, const AppendEntries& request) {
  return request.term == 3 ? std::optional(accept(request)) : std::nullopt;
};
// n1 syncs, in order: its vote in term 1, its no-op, its commands, n3's term, n3's entry, its vote
// in term 3 and its no-op.
const sim::Overrides kSlowDisk = {{"n1/disk/sync/2/delay", "50ms"}, {"n1/disk/sync/7/delay", "2s"}};

TEST_CASE("the durable index of an earlier term does not cover new entries") {
  Stage stage(kEager, kSlowDisk);
  stage.world.run_for(1s);
  CHECK(stage.raft().commit_index() == 0);
  stage.world.run_for(1500ms);
  CHECK(stage.raft().commit_index() == 7);
}

TEST_CASE("a sync that began in an earlier term does not cover new entries") {
  sim::Overrides syncs = kSlowDisk;
  syncs["n1/disk/sync/3/delay"] = "500ms";
  Stage stage(kEager, syncs);
  stage.world.run_for(1s);
  CHECK(stage.raft().commit_index() == 0);
  stage.world.run_for(1500ms);
  CHECK(stage.raft().commit_index() == 7);
}

}  // namespace
}  // namespace ordeal::tests
