// Tests the parts of IP that the conformance suite cannot compare with the real kernel.

#include <doctest/doctest.h>

#include <algorithm>
#include <functional>
#include <map>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

using NetworkFault = std::function<void(World&)>;

void start_on_other_node(TracedNode& traced, const std::string& probe) {
  process::Host::create(traced.other, {.visible_paths = {conformance_program()}})
      .start({.arguments = {conformance_program(), probe}});
  traced.world.run_for(1s);
}

// Returns the output of `client` if `fault` begins before it does. The server is at `address`.
std::string echoes_under(const NetworkFault& fault, const std::string& client,
                         const std::string& address) {
  TracedNode traced;
  start_on_other_node(traced, "echo_both_server");
  fault(traced.world);
  traced.start({conformance_program(), client}, {"PEER=" + address});
  return traced.finish();
}

std::map<std::string, NetworkFault> network_faults() {
  const auto rule = [](auto member, auto value) -> NetworkFault {
    LinkRule changed;
    changed.name = "fault";
    changed.links = LinkSet::all();
    changed.reorder_by = Distribution::constant(50ms);
    changed.*member = value;
    return [changed](World& world) { world.network().add_rule(changed); };
  };
  const auto gate = [](GateAction action) -> NetworkFault {
    return [action](World& world) { world.network().close_gate({}, action, 0); };
  };
  const Probability half = Probability::per_million(500'000);
  return {{"cut", rule(&LinkRule::cut, true)},
          {"loss", rule(&LinkRule::loss, half)},
          {"duplicate", rule(&LinkRule::duplicate, half)},
          {"reorder", rule(&LinkRule::reorder, half)},
          {"delay", rule(&LinkRule::extra_delay, Distribution::constant(50ms))},
          {"corrupt", rule(&LinkRule::corruption, Corruption{half, false, ""})},
          {"throttle", rule(&LinkRule::bytes_per_second, std::uint64_t{1000})},
          {"hold", gate(GateAction::hold)},
          {"drop", gate(GateAction::drop)},
          {"pause", [](World& world) { world.pause({1}); }},
          {"crash", [](World& world) { world.crash({1}); }}};
}

TEST_CASE("every network fault affects IPv6 exactly as it affects IPv4") {
  if (skips_tracing()) return;
  for (const std::string client : {"echo_tcp_client", "echo_udp_client"}) {
    const std::string healthy = echoes_under([](World&) {}, client, "fd00::2");
    CHECK(std::ranges::count(healthy, '\n') == 8);
    for (const auto& entry : network_faults()) {
      INFO(client, ", ", entry.first);
      const std::string output = echoes_under(entry.second, client, "fd00::2");
      CHECK(output == echoes_under(entry.second, client, "10.0.0.2"));
      const bool is_hidden = entry.first == "duplicate" && client == "echo_tcp_client";
      CHECK((output == healthy) == is_hidden);
    }
  }
}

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

TEST_CASE("TCP_INFO tells a silent application from an unreachable node") {
  if (skips_tracing()) return;
  TracedNode traced;
  start_on_other_node(traced, "dual_stack_server");
  traced.start_probe("tcp_info_of_a_one_way_stream");
  traced.world.run_for(2500ms);
  network_faults().at("cut")(traced.world);
  CHECK(traced.finish() ==
        "silent 0 s, then 0 retransmissions\nsilent 2 s, then 0 retransmissions\n"
        "silent 0 s, then 0 retransmissions\nsilent 1 s, then 2 retransmissions\n");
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
