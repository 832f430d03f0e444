// Tests lease-based locks: acquisition, expiry and fencing tokens.
#include <doctest/doctest.h>

#include "protocols/lease_lock/spec.hpp"
#include "tests/protocols/quorums/cluster.hpp"

namespace ordeal::tests::lease_lock {
namespace {

using namespace quorums;
using protocols::Function;
using protocols::Operation;
using protocols::OutcomeType;

const protocols::ProtocolSpec kSpec = protocols::lease_lock::spec();

Operation acquire(const std::string& lock) { return {Function::acquire, lock}; }
Operation release(const std::string& lock) { return {Function::release, lock}; }

Setup patient(sim::Duration timeout) {
  Setup setup;
  setup.nodes = 2;
  setup.client = {timeout, true};
  return setup;
}

TEST_CASE("a lock has one holder until it is released") {
  Cluster cluster(kSpec, patient(200ms));
  cluster.start();
  CHECK(cluster.perform(0, acquire("x")).value == 1);
  const auto refused = cluster.perform(1, acquire("x"));
  CHECK(refused.type == OutcomeType::fail);
  CHECK(refused.is_refusal);
  CHECK(cluster.perform(1, acquire("y")).value == 2);
  CHECK(cluster.perform(0, release("x")).type == OutcomeType::ok);
  CHECK(cluster.perform(1, acquire("x")).value == 3);
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a lease expires, and its holder detects the expiry") {
  Cluster cluster(kSpec, patient(3s));
  cluster.start();
  CHECK(cluster.perform(0, acquire("x")).value == 1);
  CHECK(cluster.perform(0, write("x", 5)).type == OutcomeType::ok);
  CHECK(cluster.perform(1, acquire("x")).value == 2);  // waits for the lease to expire
  CHECK(cluster.perform(0, write("x", 6)).error == "the lease has run out");
  CHECK(cluster.perform(0, release("x")).error == "the lease has run out");
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a lock server that restarts grants nothing for the length of a lease") {
  for (const char* variant : {"", "restart_forgets_leases"}) {
    CAPTURE(variant);
    Setup setup = patient(500ms);
    setup.variant = variant;
    Cluster cluster(kSpec, setup);
    cluster.start();
    REQUIRE(cluster.perform(0, acquire("x")).value == 1);
    cluster.world.crash(cluster.id(1), sim::UnsyncedWrites::lose);
    cluster.start();
    const bool waits = setup.variant.empty();
    CHECK((cluster.perform(1, acquire("x")).type == OutcomeType::fail) == waits);
    CHECK(cluster.error_message().empty() == waits);
  }
}

TEST_CASE("tokens survive a crash of the lock server") {
  for (const char* variant : {"", "token_without_sync"}) {
    CAPTURE(variant);
    Setup setup = patient(3s);
    setup.variant = variant;
    Cluster cluster(kSpec, setup);
    cluster.start();
    REQUIRE(cluster.perform(0, acquire("x")).value == 1);
    cluster.world.crash(cluster.id(1), sim::UnsyncedWrites::lose);
    cluster.start();
    CHECK(cluster.perform(1, acquire("x")).value == (setup.variant.empty() ? 2 : 1));
  }
}

}  // namespace
}  // namespace ordeal::tests::lease_lock
