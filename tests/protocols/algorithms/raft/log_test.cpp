// Tests a single server's log: appending, truncation and crash recovery.
#include "protocols/algorithms/raft/log.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <optional>

#include "protocols/algorithms/raft/vote_file.hpp"
#include "sim/world.hpp"
#include "tests/protocols/algorithms/raft/cluster.hpp"

namespace ordeal::tests {
namespace {

using protocols::raft::Entry;
using protocols::raft::Log;
using protocols::raft::LogIndex;
using protocols::raft::Position;
using protocols::raft::Prefix;
using protocols::raft::Term;
using protocols::raft::VoteFile;
using tests::raft::store_codec;
using tests::raft::write_command;

Entry entry(Term term, std::int64_t value = 0) { return {term, write_command(value, {1, 0})}; }

std::vector<Term> terms(const Log& log) {
  std::vector<Term> terms;
  for (LogIndex i = log.before_first() + 1; i <= log.last_index(); ++i)
    terms.push_back(log.term_at(i));
  return terms;
}

// A node whose disk the test accesses directly.
struct Machine {
  explicit Machine(std::uint64_t seed = 1) : world(options(seed)), node(world.add_node("n1")) {
    world.start(node.id());
  }
  static sim::WorldOptions options(std::uint64_t seed) {
    sim::WorldOptions options;
    options.seed = seed;
    return options;
  }
  // Runs `task` to completion on a fiber.
  void run(sim::Task task) {
    node.spawn("test", std::move(task));
    world.run_for(std::chrono::seconds(1));
    REQUIRE_MESSAGE(!world.failure(), world.failure()->text());
  }
  void crash_and_restart(sim::UnsyncedWrites rule) {
    world.crash(node.id(), rule);
    world.start(node.id());
  }
  std::vector<Term> recovered_terms() {
    std::vector<Term> found;
    run([&] { found = terms(Log(node, store_codec())); });
    return found;
  }

  sim::World world;
  sim::Node& node;
};

TEST_CASE("entries that are there already are kept, and a late message shortens nothing") {
  Machine machine;
  Log log(machine.node, store_codec());
  log.store(0, {entry(1), entry(1), entry(2)});
  const auto stored = log.store(0, {entry(1), entry(1)});
  CHECK(stored.truncated_from == 0);
  CHECK(stored.appended_from == 0);
  CHECK(terms(log) == std::vector<Term>{1, 1, 2});
}

TEST_CASE("a conflicting entry and all that follow it are removed") {
  Machine machine;
  Log log(machine.node, store_codec());
  log.store(0, {entry(1), entry(2), entry(2), entry(2)});
  const auto stored = log.store(1, {entry(2), entry(3), entry(3)});
  CHECK(stored.truncated_from == 3);
  CHECK(stored.appended_from == 3);
  CHECK(terms(log) == std::vector<Term>{1, 2, 3, 3});
}

TEST_CASE("equal logs have equal checksums, others do not") {
  Machine machine;
  Machine two;
  Log a(machine.node, store_codec());
  Log b(two.node, store_codec());
  a.store(0, {entry(1, 5), entry(1, 6)});
  b.store(0, {entry(1, 4), entry(1, 6)});
  CHECK(a.checksum(2) != b.checksum(2));  // same entry, different predecessor
  Machine three;
  Log c(three.node, store_codec());
  c.store(0, {entry(1, 5)});
  c.append(entry(1, 6));
  CHECK(a.checksum(2) == c.checksum(2));
}

TEST_CASE("synced entries survive a crash, and the next incarnation appends after them") {
  Machine machine;
  machine.run([&] {
    Log log(machine.node, store_codec());
    log.store(0, {entry(1, 10), entry(2, 11)});
    log.sync();
    log.append(entry(2, 12));  // not synced
  });
  machine.crash_and_restart(sim::UnsyncedWrites::lose);
  machine.run([&] {
    Log log(machine.node, store_codec());
    CHECK(terms(log) == std::vector<Term>{1, 2});
    CHECK(sim::hash_of(log[2].command) == sim::hash_of(entry(0, 11).command));
    log.append(entry(3, 13));
    log.sync();
  });
  machine.crash_and_restart(sim::UnsyncedWrites::lose);
  CHECK(machine.recovered_terms() == std::vector<Term>{1, 2, 3});
}

TEST_CASE("recovery removes a torn record, and stops the node at a damaged one") {
  Machine machine;
  sim::Disk& disk = machine.node.disk();
  Log log(machine.node, store_codec());
  log.append(entry(1, 10));
  const std::uint64_t second_begins = disk.size("log");
  log.append(entry(1, 11));
  log.append(entry(2, 12));
  SUBCASE("torn") {
    disk.truncate("log", second_begins + 20);
    CHECK(machine.recovered_terms() == std::vector<Term>{1});
    CHECK(disk.size("log") == second_begins);
  }
  SUBCASE("damaged") {
    disk.write("log", second_begins + 12, "damage");
    const std::string bytes = disk.read("log");
    machine.run([&] { const Log damaged(machine.node, store_codec()); });
    CHECK_FALSE(machine.world.is_up(machine.node.id()));
    CHECK(disk.read("log") == bytes);
  }
}

TEST_CASE("truncated records do not reappear after new records") {
  for (std::uint64_t seed = 1; seed <= 64; ++seed) {
    CAPTURE(seed);
    Machine machine(seed);
    machine.run([&] {
      Log log(machine.node, store_codec());
      log.store(0, {entry(1, 10), entry(1, 11), entry(1, 12)});
      log.sync();
      log.store(1, {entry(2, 11)});  // not synced
    });
    machine.crash_and_restart(sim::UnsyncedWrites::random);
    const std::vector<Term> found = machine.recovered_terms();
    const bool possible = found == std::vector<Term>{1, 1, 1} || found == std::vector<Term>{1, 2};
    CHECK(possible);
  }
}

TEST_CASE("a crash leaves a prefix of the log that includes all synced entries") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    CAPTURE(seed);
    Machine machine(seed);
    std::vector<Term> written;
    std::size_t synced = 0;
    for (int incarnation = 0; incarnation < 3; ++incarnation) {
      machine.run([&] {
        Log log(machine.node, store_codec());
        for (int i = 0; i < 6; ++i) {
          written.push_back(1 + machine.node.draw_below("term", 3));
          log.append(entry(written.back(), incarnation));
          if (machine.node.draw_below("sync", 3) > 0) continue;
          log.sync();
          synced = written.size();
        }
      });
      machine.crash_and_restart(sim::UnsyncedWrites::random);
      const std::vector<Term> found = machine.recovered_terms();
      REQUIRE(found.size() >= synced);
      REQUIRE(found.size() <= written.size());
      written.resize(found.size());
      REQUIRE(found == written);
      synced = found.size();
    }
  }
}

// Checks that `log` has the entries through `synced` as they were `written`, and records the
// others.
void check_recovered(const Log& log, LogIndex synced, std::vector<Prefix>& written) {
  REQUIRE(log.last_index() >= synced);
  written.resize(log.last_index() + 1);
  for (LogIndex i = log.before_first(); i <= log.last_index(); ++i) {
    if (i <= synced) REQUIRE(log.prefix(i) == written[i]);
    written[i] = log.prefix(i);  // an unsynced entry may revert to an earlier one
  }
}

TEST_CASE("compaction preserves the remaining entries across any crash") {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    CAPTURE(seed);
    Machine machine(seed);
    Prefix snapshot;                  // durable; replaces the discarded entries
    std::vector<Prefix> written{{}};  // indexed by log index
    LogIndex synced = 0;
    for (int incarnation = 0; incarnation < 4; ++incarnation) {
      machine.run([&] {
        Log log(machine.node, store_codec(), snapshot);
        REQUIRE(log.before_first() <= snapshot.last.index);
        check_recovered(log, synced, written);
        for (int i = 0; i < 12; ++i) {
          written.resize(log.last_index() + 1);
          const std::uint64_t action = machine.node.draw_below("what", 8);
          if (action == 0) {
            log.sync();
            synced = log.last_index();
          } else if (action == 1) {  // snapshot only synced entries, which count as committed
            const Prefix before = snapshot;
            snapshot = log.prefix(std::max(synced, snapshot.last.index));
            log.compact_through(before.last.index);
          } else if (action == 2 && log.last_index() > std::max(synced, snapshot.last.index)) {
            log.store(log.last_index() - 1, {entry(100 + written.size(), incarnation)});
          } else {
            log.append(entry(1 + machine.node.draw_below("term", 3), incarnation));
          }
          written.resize(log.last_index() + 1);
          written.back() = log.prefix(log.last_index());
        }
      });
      machine.crash_and_restart(seed % 2 == 0 ? sim::UnsyncedWrites::random
                                              : sim::UnsyncedWrites::tear);
    }
    CHECK(machine.world.damaged_files().empty());
  }
}

TEST_CASE("a log that does not match the snapshot restarts after it") {
  Machine machine;
  const Prefix snapshot{{3, 7}, 12345};
  {
    Log log(machine.node, store_codec());
    log.store(0, {entry(1), entry(1)});
  }
  Log log(machine.node, store_codec(), snapshot);
  CHECK(log.before_first() == 7);
  CHECK(log.last() == Position{3, 7});
  log.append(entry(4));
  CHECK(terms(Log(machine.node, store_codec(), snapshot)) == std::vector<Term>{4});
}

TEST_CASE("the vote file remembers the term and the vote, once synced") {
  Machine machine;
  machine.run([&] {
    VoteFile file(machine.node);
    CHECK(file.term() == 0);
    file.enter(4);
    file.vote(sim::NodeId{2});
    file.sync();
    file.enter(5);  // not synced
  });
  machine.crash_and_restart(sim::UnsyncedWrites::lose);
  VoteFile file(machine.node);
  CHECK(file.term() == 4);
  CHECK(file.voted_for() == sim::NodeId{2});
}

TEST_CASE("a sync covers what another fiber wrote before it, and waits for it") {
  Machine machine;
  machine.run([&] {
    auto log = std::make_shared<Log>(machine.node, store_codec());
    log->append(entry(1));
    machine.node.spawn("first", [log] { log->sync(); });
    machine.node.spawn("second", [log, &machine] {
      log->sync();
      // Everything is durable now, whichever sync returned first.
      machine.world.kernel().at(machine.world.now(), [&machine] {
        machine.world.crash(machine.node.id(), sim::UnsyncedWrites::lose);
      });
    });
  });
  machine.world.start(machine.node.id());
  CHECK(Log(machine.node, store_codec()).last_index() == 1);
}

}  // namespace
}  // namespace ordeal::tests
