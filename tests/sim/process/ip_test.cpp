// Tests the parts of IP that the conformance suite cannot compare with the real kernel.

#include <doctest/doctest.h>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

TEST_CASE("nodes reach each other over IPv6 and IPv4, and only on the addresses that listen") {
  if (skips_tracing()) return;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    TracedNode traced(seed);
    traced.start_probe("dual_stack_server");
    traced.world.run_for(1s);
    CHECK(traced.host.is_listening(1));
    std::string client_output;
    process::Host::create(traced.other, {.visible_paths = {conformance_program()}})
        .start({.arguments = {conformance_program(), "dual_stack_client"},
                .on_output = [&](int, std::string_view bytes) { client_output += bytes; }});
    CHECK(traced.finish() ==
          "to fd00::1\nfrom fd00::2\nfrom fd00::2\n"
          "to ::ffff:10.0.0.1\nfrom ::ffff:10.0.0.2\nfrom ::ffff:10.0.0.2\n");
    CHECK(client_output ==
          "read: 4 \"ping\"\nread: 4 \"ping\"\n"
          "tcp: ECONNREFUSED\nread: ECONNREFUSED\noutside: ENETUNREACH\n");
  }
}

TEST_CASE("names resolve to IPv4 unless a program asks for IPv6, and interfaces have both") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("ipv6_names");
  CHECK(traced.finish() ==
        "n2 10.0.0.2\nn2 fd00::2\nlocalhost 127.0.0.1\nlocalhost ::1\nlo ::1\neth0 fd00::1\n");
}

TEST_CASE("UDP-Lite has its own ports") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("udp_lite");
  CHECK(traced.finish() == "read: 1 \"x\"\nudp: EAGAIN\n");
}

}  // namespace
}  // namespace ordeal::sim::tests
