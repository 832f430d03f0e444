// Tests two-phase commit step by step: voting, deciding, failures at each stage and blocking.
#include <doctest/doctest.h>

#include <optional>

#include "protocols/algorithms/two_phase_commit/blocking.hpp"
#include "protocols/algorithms/two_phase_commit/site.hpp"
#include "protocols/algorithms/two_phase_commit/spec.hpp"
#include "tests/protocols/quorums/cluster.hpp"
#include "tests/scale.hpp"

namespace ordeal::tests::two_phase_commit {
namespace {

using namespace quorums;
using protocols::MicroFunction;
using protocols::MicroOperation;
using protocols::Operation;
using protocols::OutcomeType;
using protocols::two_phase_commit::Site;
using protocols::two_phase_commit::Value;

const protocols::ProtocolSpec kSpec = protocols::two_phase_commit::spec();

Operation transaction(std::vector<MicroOperation> parts, const std::string& through = "n1") {
  Operation operation{protocols::Function::transaction, "", 0, 0};
  operation.parts = std::move(parts);
  operation.through = through;
  return operation;
}
MicroOperation reads(const std::string& key) { return {MicroFunction::read, key, 0}; }
MicroOperation adds(const std::string& key, std::int64_t value) {
  return {MicroFunction::add, key, value};
}
MicroOperation writes(const std::string& key, std::int64_t value) {
  return {MicroFunction::write, key, value};
}
Operation transfer(std::int64_t amount, const std::string& through = "n1") {
  return transaction({adds("x", -amount), adds("y", amount)}, through);
}

// A cluster in which n1 is the coordinator, n2 stores x and n3 stores y. Both balances start at
// 100.
struct Bank : Cluster {
  explicit Bank(const protocols::Settings& settings = {}, const std::string& variant = "",
                std::size_t nodes = 3)
      : Cluster(kSpec, setup(settings, variant, nodes)) {
    start();
    world.watch_failpoints([this](std::string_view failpoint, sim::NodeId node) {
      if (on_failpoint) on_failpoint(failpoint, node);
    });
    REQUIRE(perform(9, transaction({writes("x", 100), writes("y", 100)})).type == OutcomeType::ok);
    world.run_for(100ms);
  }
  static Setup setup(const protocols::Settings& settings, const std::string& variant,
                     std::size_t nodes) {
    Setup made{.nodes = nodes, .variant = variant, .settings = settings, .client = {2s, false}};
    made.settings.insert({"roles", "separate"});
    return made;
  }
  /// Returns the balance of `key` at a participant, or nullopt if the node is down or lacks the
  /// key.
  std::optional<std::int64_t> balance(std::size_t number, const std::string& key) {
    const Site* site = node(number).program<Site>();
    if (site == nullptr || !site->store().contains(key)) return std::nullopt;
    return site->store().at(key).front();
  }
  std::size_t in_doubt(std::size_t number) {
    const Site* site = node(number).program<Site>();
    return site == nullptr ? 0 : site->in_doubt().size();
  }
  void crash(std::size_t number) { world.crash(id(number), sim::UnsyncedWrites::lose); }
  /// Crashes `victim` the next time node `trigger_node` reaches the failpoint `failpoint`.
  void crash_at(const std::string& failpoint, std::size_t trigger_node, std::size_t victim) {
    on_failpoint = [this, failpoint, trigger_node, victim](std::string_view reached,
                                                           sim::NodeId node) {
      if (reached != failpoint || node != id(trigger_node)) return;
      crash(victim);
      on_failpoint = nullptr;
    };
  }
  std::function<void(std::string_view, sim::NodeId)> on_failpoint;
};

TEST_CASE("all vote, the coordinator decides, all commit (figure 24)") {
  Bank bank;
  CHECK(bank.perform(1, transfer(30)).type == OutcomeType::ok);
  bank.world.run_for(100ms);
  CHECK(bank.balance(2, "x") == 70);
  CHECK(bank.balance(3, "y") == 130);
  const auto audit = bank.perform(2, transaction({reads("x"), reads("y")}));
  CHECK(audit.parts == std::vector<Value>{{70}, {130}});
  CHECK(audit.served_by == "n1, coordinator");
  CHECK(bank.error_message() == "");
}

TEST_CASE("a transaction that fails on one participant aborts everywhere") {
  Bank bank;
  const auto refused = bank.perform(1, transfer(101));
  CHECK(refused.type == OutcomeType::fail);
  CHECK(refused.error == "aborted: overdrawn");
  CHECK(bank.perform(1, transfer(100)).type == OutcomeType::ok);
  CHECK(bank.perform(1, transfer(-200)).type == OutcomeType::ok);
  // The second part fails after the first has succeeded.
  CHECK(bank.perform(1, transfer(-1)).type == OutcomeType::fail);
  CHECK(bank.perform(2, transaction({reads("x"), reads("y")})).parts ==
        std::vector<Value>{{200}, {0}});
  CHECK(bank.error_message() == "");
}

TEST_CASE("a transaction sees its own writes, in their order") {
  Bank bank;
  const auto outcome = bank.perform(1, transaction({reads("k"),
                                                    {MicroFunction::append, "k", 1},
                                                    reads("k"),
                                                    writes("k", 7),
                                                    {MicroFunction::append, "k", 8},
                                                    reads("k")}));
  CHECK(outcome.parts == std::vector<Value>{{}, {}, {1}, {}, {}, {7, 8}});
  bank.world.run_for(100ms);
  CHECK(bank.error_message() == "");
}

TEST_CASE("a participant that fails before its vote: the coordinator aborts, for all") {
  Bank bank;
  bank.crash_at("voted_yes", 2, 3);  // n3 has not voted yet, or its vote is lost
  bank.isolate(3);
  const auto outcome = bank.perform(1, transfer(30));
  CHECK(outcome.type == OutcomeType::fail);
  CHECK(outcome.error == "aborted: a participant was silent");
  bank.world.run_for(500ms);
  CHECK(bank.in_doubt(2) == 0);
  CHECK(bank.balance(2, "x") == 100);
  CHECK(bank.error_message() == "");
}

TEST_CASE("a participant that crashes after voting yes commits after restarting") {
  Bank bank;
  bank.crash_at("all_voted_yes", 1, 3);
  CHECK(bank.perform(1, transfer(30)).type == OutcomeType::ok);
  bank.world.run_for(5s);
  CHECK(bank.balance(2, "x") == 70);
  CHECK(bank.balance(3, "y") == std::nullopt);
  bank.start();
  CHECK(bank.run_until([&] { return bank.balance(3, "y") == 130; }));
  CHECK(bank.checks("in-doubt-across-restart") == 1);
  CHECK(bank.error_message() == "");
}

TEST_CASE("a restarted participant queries the outcome if the coordinator cannot send it") {
  Bank bank;
  bank.crash_at("all_voted_yes", 1, 3);
  CHECK(bank.perform(1, transfer(30)).type == OutcomeType::ok);
  const auto deaf = bank.cut(sim::LinkSet::one_way({bank.id(3)}, {bank.id(1)}));
  bank.start();
  bank.world.run_for(1s);
  CHECK(bank.balance(3, "y") == 130);  // the decision arrived; only replies are cut
  bank.heal(deaf);
  bank.world.run_for(1s);
  CHECK(bank.error_message() == "");
}

TEST_CASE("a coordinator crash after prepare blocks participants and conflicting transactions") {
  Bank bank;
  bank.crash_at("all_voted_yes", 1, 1);
  CHECK(bank.perform(1, transfer(30)).type == OutcomeType::info);
  bank.world.run_for(60s);
  CHECK(bank.in_doubt(2) == 1);
  CHECK(bank.in_doubt(3) == 1);
  // The coordinator had not decided, so it finds no decision on recovery: presumed abort.
  bank.start();
  bank.world.run_for(1s);
  CHECK(bank.in_doubt(2) == 0);
  CHECK(bank.in_doubt(3) == 0);
  CHECK(bank.balance(2, "x") == 100);
  CHECK(bank.checks("learned-by-inquiry") == 2);
  CHECK(bank.perform(1, transfer(10)).type == OutcomeType::ok);
  CHECK(bank.error_message() == "");
}

TEST_CASE("the blocking window is reported with in-doubt participants, locks and waiters") {
  Bank bank(protocols::Settings{{"roles", "all"}});  // y is on n2, z on n3
  const protocols::two_phase_commit::BlockingWindows windows(bank.world);
  bank.world.run_for(1s);
  bank.crash_at("all_voted_yes", 1, 1);
  bank.begin(1, transaction({writes("y", 1), writes("z", 1)}));
  bank.world.run_for(100ms);
  bank.begin(2, transaction({reads("y")}, "n2"));
  bank.world.run_for(2s);
  const std::vector<std::string> during = windows.lines();
  REQUIRE(during.size() == 5);
  CHECK(during[0].starts_with("n2 is in doubt about n1/2 from 1.1"));
  CHECK(during[0].ends_with(", and still is"));
  CHECK(during[1] == "  locked: y");
  CHECK(during[2].starts_with("  n2/1 waits for y from 1.2"));
  CHECK(during[3].starts_with("n3 is in doubt about n1/2 from 1.1"));
  CHECK(during[4] == "  locked: z");
  bank.start();
  bank.world.run_for(1s);
  const std::vector<std::string> after = windows.lines();
  REQUIRE(after.size() == 5);
  CHECK(after[0].find(" to 3.") != std::string::npos);
  CHECK(after[0].ends_with(": it asked the coordinator"));
  CHECK(bank.error_message() == "");
}

TEST_CASE("a coordinator that crashes after deciding resumes after restarting") {
  Bank bank;
  bank.crash_at("decided", 1, 1);
  CHECK(bank.perform(1, transfer(30)).type == OutcomeType::info);
  bank.world.run_for(60s);
  CHECK(bank.in_doubt(2) == 1);
  CHECK(bank.in_doubt(3) == 1);
  bank.start();
  bank.world.run_for(1s);
  CHECK(bank.balance(2, "x") == 70);
  CHECK(bank.balance(3, "y") == 130);
  CHECK(bank.checks("coordinator-resumed") == 1);
  CHECK(bank.error_message() == "");
}

TEST_CASE("cooperative termination needs only one participant that knows the outcome") {
  for (const bool peers : {true, false}) {
    CAPTURE(peers);
    Bank bank(protocols::Settings{{"termination", peers ? "cooperative" : "coordinator"}});
    std::uint32_t cut = 0;
    bank.on_failpoint = [&](std::string_view failpoint, sim::NodeId) {
      if (failpoint == "decided") cut = bank.cut(sim::LinkSet::one_way({bank.id(1)}, {bank.id(3)}));
      if (failpoint == "committed") bank.crash(1);
    };
    bank.perform(1, transfer(30));
    bank.world.run_for(5s);
    CHECK(bank.balance(2, "x") == 70);
    CHECK(bank.balance(3, "y") == (peers ? 130 : 100));
    CHECK(bank.in_doubt(3) == (peers ? 0 : 1));
    CHECK(bank.checks("learned-from-a-peer") == (peers ? 1 : 0));
    bank.on_failpoint = nullptr;
    bank.heal(cut);
    bank.start();
    bank.world.run_for(1s);
    CHECK(bank.balance(3, "y") == 130);
    CHECK(bank.error_message() == "");
  }
}

// The coordinator sends its decision to n2 and both crash, leaving only n3 and n4.
std::string take_over(const std::string& variant, std::size_t& in_doubt) {
  Bank bank({}, variant, 4);  // x on n2, y on n3, z on n4
  bank.perform(1, transaction({writes("z", 100)}));
  bank.world.run_for(100ms);
  std::vector<std::uint32_t> cuts;
  bank.on_failpoint = [&](std::string_view failpoint, sim::NodeId) {
    if (failpoint == "decided") {
      cuts.push_back(bank.cut(sim::LinkSet::one_way({bank.id(1)}, {bank.id(3), bank.id(4)})));
    }
    if (failpoint == "committed") {
      bank.crash(1);
      bank.crash(2);
    }
  };
  bank.perform(1, transaction({adds("x", -30), adds("y", 10), adds("z", 20)}));
  bank.world.run_for(5s);
  in_doubt = bank.in_doubt(3) + bank.in_doubt(4);
  bank.on_failpoint = nullptr;
  for (const std::uint32_t cut : cuts) bank.heal(cut);
  bank.start();
  bank.world.run_for(2s);
  return bank.error_message();
}

TEST_CASE("participants that guess the outcome abort a transaction committed elsewhere") {
  std::size_t in_doubt = 0;
  CHECK(take_over("", in_doubt) == "");
  CHECK(in_doubt == 2);
  CHECK(take_over("take_over_by_guess", in_doubt).starts_with("agreement: "));
  CHECK(in_doubt == 0);
}

TEST_CASE("an operator's heuristic decision on an in-doubt transaction can be wrong") {
  Bank bank;
  bank.crash_at("decided", 1, 1);
  bank.perform(1, transfer(30));
  bank.world.run_for(1s);
  CHECK(bank.operate({"decide", {{"at", "n3"}, {"outcome", "abort"}}}) == "");
  CHECK(bank.in_doubt(3) == 0);
  CHECK(bank.in_doubt(2) == 1);
  bank.start();
  bank.world.run_for(1s);
  CHECK(bank.balance(2, "x") == 70);
  CHECK(bank.balance(3, "y") == 100);  // the 30 transferred are lost
  CHECK(bank.checks("heuristic-damage") > 0);
  CHECK(bank.error_message().starts_with("agreement: "));
  CHECK(bank.operate({"decide", {{"at", "n9"}, {"outcome", "abort"}}}) != "");
  CHECK(bank.operate({"decide", {{"at", "n2"}, {"outcome", "maybe"}}}) != "");
}

TEST_CASE("damage that no operator caused is a violation") {
  for (const bool by_operator : {true, false}) {
    CAPTURE(by_operator);
    Bank bank({}, by_operator ? "" : "unilateral_abort_in_doubt");
    bank.crash_at("decided", 1, 1);
    bank.perform(1, transfer(30));
    bank.world.run_for(1s);
    if (by_operator) bank.operate({"decide", {{"at", "n3"}, {"outcome", "abort"}}});
    bank.start();
    bank.world.run_for(1s);
    CHECK(bank.checks("heuristic-damage") > 0);
    CHECK((bank.broken("damage-needs-heuristic-decision") > 0) == !by_operator);
  }
}

TEST_CASE("a deadlock is either prevented or resolved by aborting one transaction") {
  for (const char* source_text : {"detection", "wound_wait", "ordered"}) {
    CAPTURE(source_text);
    Bank bank(protocols::Settings{{"deadlocks", source_text}});
    const auto first = bank.begin(1, transaction({writes("x", 1), writes("y", 1)}));
    const auto second = bank.begin(2, transaction({writes("y", 2), writes("x", 2)}));
    bank.world.run_for(2s);
    const int ok = (first->type == OutcomeType::ok) + (second->type == OutcomeType::ok);
    const int refused = (first->error == "aborted: a participant refused") +
                        (second->error == "aborted: a participant refused");
    CHECK(ok == (std::string(source_text) == "ordered" ? 2 : 1));
    CHECK(ok + refused == 2);
    CHECK(bank.error_message() == "");
  }
}

TEST_CASE("without deadlock handling, both transactions wait forever") {
  Bank bank({}, "no_deadlock_detection");
  const auto first = bank.begin(1, transaction({writes("x", 1), writes("y", 1)}));
  const auto second = bank.begin(2, transaction({writes("y", 2), writes("x", 2)}));
  bank.world.run_for(60s);
  CHECK(first->error == "timeout");
  CHECK(second->error == "timeout");
  CHECK(bank.error_message().starts_with("deadlocks-are-resolved: "));
}

Operation random_transaction(sim::Node& machine, std::int64_t fresh) {
  Operation operation{protocols::Function::transaction, "", 0, 0};
  const std::uint64_t parts = 1 + machine.draw_below("parts", 3);
  for (std::uint64_t i = 0; i < parts; ++i) {
    const std::string key(1, static_cast<char>('w' + machine.draw_below("key", 4)));
    const std::uint64_t function = machine.draw_below("function", 3);
    operation.parts.push_back(function == 0   ? reads(key)
                              : function == 1 ? MicroOperation{MicroFunction::append, key, fresh}
                                              : writes(key, fresh));
  }
  return operation;
}

TEST_CASE("two-phase commit keeps its properties under random faults") {
  std::size_t ok = 0;
  std::uint64_t learned = 0;
  for (std::uint64_t seed = 1; seed <= 150 * test_scale(); ++seed) {
    CAPTURE(seed);
    Setup setup{.seed = seed, .nodes = 2 + seed % 3};
    if (seed % 2 == 0) setup.network = bad_network();
    if (seed % 3 == 0) setup.settings["roles"] = "separate";
    if (seed % 5 == 0) setup.settings["deadlocks"] = "wound_wait";
    if (seed % 7 == 0) setup.settings["deadlocks"] = "ordered";
    if (seed % 11 == 0) setup.disk.sync_latency = sim::Distribution::uniform(1ms, 30ms);
    sim::RandomFaults faults = many_faults();
    faults.minority_down = false;
    Cluster cluster(kSpec, setup);
    cluster.run_with_faults(faults, random_transaction, 5s, 3s);
    REQUIRE(cluster.error_message() == "");
    ok += cluster.ok;
    learned += cluster.checks("learned-by-inquiry");
  }
  CHECK(ok > 3'000);
  CHECK(learned > 0);
}

}  // namespace
}  // namespace ordeal::tests::two_phase_commit
