// Runs each case of tests/conformance natively and simulated, and compares the output.

#include <doctest/doctest.h>

#include <cstdio>
#include <set>
#include <sstream>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

// Runs a shell command on the real kernel and returns its output, or nothing if it fails.
std::optional<std::string> run_natively(const std::string& command) {
  FILE* pipe = ::popen(command.c_str(), "r");
  REQUIRE(pipe != nullptr);
  std::string output;
  for (int byte = 0; (byte = std::fgetc(pipe)) != EOF;) output += static_cast<char>(byte);
  if (::pclose(pipe) == 0) return output;
  MESSAGE(output);
  return std::nullopt;
}

void compare_case(const std::string& program, const std::string& name, std::uint64_t seed) {
  INFO("case ", name, ", seed ", seed);
  const std::optional<std::string> native =
      run_natively("d=$(mktemp -d) && cd \"$d\" && timeout 100 '" + program + "' " + name +
                   " </dev/null 2>&1; s=$?; rm -rf \"$d\"; exit $s");
  CHECK(native.value_or("") != "");
  TracedNode traced(seed);
  CHECK(traced.run({program, name}) == native.value_or(""));
  CHECK((traced.status && traced.status->is_success()));
  for (const std::string& feature : traced.host.unsupported()) FAIL_CHECK(feature);
}

// Compares every case, each with another seed, and returns their number.
std::uint64_t compare_cases(const std::string& program, std::uint64_t first_seed) {
  std::istringstream names(run_natively("'" + program + "'").value_or(""));
  std::uint64_t count = 0;
  const bool has_ipv6 = run_natively("grep -q ' lo$' /proc/net/if_inet6").has_value();
  for (std::string name; names >> name;) {
    if (has_ipv6 || !name.starts_with("ipv6")) compare_case(program, name, first_seed + count++);
  }
  return count;
}

TEST_CASE("dynamically linked programs print the same natively and simulated") {
  if (skips_tracing()) return;
  CHECK(compare_cases(conformance_program(), 1) >= 100);
}

TEST_CASE("statically linked programs print the same natively and simulated") {
  if (skips_tracing()) return;
  CHECK(compare_cases(conformance_program("ordeal_conformance_static"), 1000) >= 100);
}

}  // namespace
}  // namespace ordeal::sim::tests
