// Unit tests for the lock table, deadlock detection and the write-ahead log.
#include <doctest/doctest.h>

#include "protocols/algorithms/two_phase_commit/options.hpp"
#include "protocols/algorithms/two_phase_commit/wal.hpp"
#include "protocols/lib/lock_table.hpp"
#include "sim/world.hpp"

namespace ordeal::tests::two_phase_commit {
namespace {

using namespace protocols::two_phase_commit;
using protocols::is_deadlock_victim;
using protocols::LockTable;

TransactionId started_at(std::int64_t when) { return {when, sim::NodeId{0}, 1, 1}; }

TEST_CASE("a lock for reading is shared, one for writing is not (figure 20)") {
  LockTable<TransactionId> locks;
  CHECK(locks.acquire(started_at(1), "x", false));
  CHECK(locks.acquire(started_at(2), "x", false));
  CHECK_FALSE(locks.acquire(started_at(3), "x", true));
  CHECK(locks.blockers_of(started_at(3)) == std::vector{started_at(1), started_at(2)});
  CHECK(locks.acquire(started_at(3), "y", true));
  CHECK_FALSE(locks.acquire(started_at(1), "y", false));
  CHECK_FALSE(locks.acquire(started_at(2), "y", true));
  CHECK(locks.acquire(started_at(3), "y", false));  // already holds the lock
  locks.release(started_at(3));
  CHECK(locks.acquire(started_at(1), "y", false));
}

TEST_CASE("a sole reader can upgrade its lock; two readers cannot") {
  LockTable<TransactionId> locks;
  CHECK(locks.acquire(started_at(1), "x", false));
  CHECK(locks.acquire(started_at(1), "x", true));
  CHECK_FALSE(locks.acquire(started_at(2), "x", false));
  locks.release(started_at(1));
  CHECK(locks.acquire(started_at(1), "x", false));
  CHECK(locks.acquire(started_at(2), "x", false));
  CHECK_FALSE(locks.acquire(started_at(1), "x", true));
  CHECK_FALSE(locks.acquire(started_at(2), "x", true));
  CHECK(locks.edges() == Edges{{started_at(1), started_at(2)}, {started_at(2), started_at(1)}});
}

TEST_CASE("read locks are released separately from write locks, and releasing cancels waits") {
  LockTable<TransactionId> locks;
  locks.acquire(started_at(1), "x", false);
  locks.acquire(started_at(1), "y", true);
  CHECK_FALSE(locks.acquire(started_at(2), "x", true));
  locks.release_reads(started_at(1));
  CHECK(locks.acquire(started_at(2), "x", true));
  CHECK_FALSE(locks.acquire(started_at(2), "y", false));
  CHECK(locks.edges() == Edges{{started_at(2), started_at(1)}});
  locks.release(started_at(2));
  CHECK(locks.edges().empty());
  CHECK(locks.acquire(started_at(3), "x", true));
}

TEST_CASE("the youngest transaction of each deadlock cycle aborts") {
  const Edges cycle{{started_at(1), started_at(3)},
                    {started_at(3), started_at(2)},
                    {started_at(2), started_at(1)},
                    {started_at(4), started_at(3)}};
  CHECK_FALSE(is_deadlock_victim(cycle, started_at(1)));
  CHECK_FALSE(is_deadlock_victim(cycle, started_at(2)));
  CHECK(is_deadlock_victim(cycle, started_at(3)));
  CHECK_FALSE(is_deadlock_victim(cycle, started_at(4)));  // waits for the cycle but is not in it
  CHECK_FALSE(is_deadlock_victim({{started_at(2), started_at(1)}, {started_at(3), started_at(2)}},
                                 started_at(3)));
  // Two cycles share a transaction, and each has its own youngest member.
  const Edges two{{started_at(2), started_at(1)},
                  {started_at(1), started_at(2)},
                  {started_at(2), started_at(5)},
                  {started_at(5), started_at(2)}};
  CHECK(is_deadlock_victim(two, started_at(2)));
  CHECK(is_deadlock_victim(two, started_at(5)));
  CHECK_FALSE(is_deadlock_victim(two, started_at(1)));
}

TEST_CASE("consecutive keys are placed on consecutive nodes") {
  protocols::two_phase_commit::Options options;
  options.participants = {sim::NodeId{1}, sim::NodeId{2}, sim::NodeId{3}};
  CHECK(options.owner_of("x") == sim::NodeId{1});
  CHECK(options.owner_of("y") == sim::NodeId{2});
  CHECK(options.owner_of("z") == sim::NodeId{3});
}

TEST_CASE("the log recovers durable records, counts incarnations and keeps positions") {
  sim::World world{sim::WorldOptions{}};
  sim::Node& node = world.add_node("n1");
  const auto in_an_incarnation = [&](const std::function<void()>& task) {
    world.start(node.id());
    node.spawn("test", task);
    world.run_for(std::chrono::seconds(1));
    world.crash(node.id(), sim::UnsyncedWrites::lose);
  };
  std::vector<RecordKind> kinds;
  const auto take = [&](const Record& record) { kinds.push_back(record.kind); };
  in_an_incarnation([&] {
    Wal wal(node, 3);
    wal.recover(take);
    CHECK(wal.incarnation() == 1);
    CHECK(wal.reserve(2));
    CHECK_FALSE(wal.reserve(2));
    wal.append({RecordKind::prepared, started_at(1), 7, {}, {}});
    wal.sync();
    wal.append({RecordKind::committed, started_at(1), 0, {}, {}});
    CHECK(wal.reserve(1));
    CHECK_FALSE(wal.reserve(1));
    wal.release(1);
    CHECK(wal.reserve(1));
  });
  CHECK(kinds.empty());
  in_an_incarnation([&] {
    Wal wal(node, 3);
    wal.recover(take);
    CHECK(wal.incarnation() == 2);
    CHECK(wal.reserve(2));  // one of three slots is in use
    CHECK_FALSE(wal.reserve(1));
  });
  CHECK(kinds == std::vector{RecordKind::prepared});
  world.end();
}

}  // namespace
}  // namespace ordeal::tests::two_phase_commit
