// Tests how declared keys are printed. The scenario tests cover their parsing.

#include <doctest/doctest.h>

#include "tools/core/scenario/codecs.hpp"

namespace key_set_test {
namespace {

using namespace ordeal::tools;  // NOLINT: for the tests alone

struct Probe {
  int count = 3;
  std::optional<ordeal::sim::Duration> limit;
  std::string label = "a b";
};

KeySet probe_keys(Probe& probe) {
  return {key("count", as::count(probe.count, 1, 9)), key("limit", as::duration(probe.limit)),
          key("label", as::quoted(as::text(probe.label))).printed_if(probe.count > 1)};
}

TEST_CASE("keys print their variables, except empty and hidden ones") {
  Probe probe;
  CHECK(probe_keys(probe).flow() == "{count: 3, label: \"a b\"}");
  probe = {1, std::chrono::seconds(2)};
  CHECK(probe_keys(probe).flow() == "{count: 1, limit: 2s}");
}

TEST_CASE("a print order moves only the keys that it names") {
  Probe probe{3, std::chrono::seconds(2)};
  KeySet keys = probe_keys(probe);
  keys.set_print_order({"label", "absent", "count"});
  CHECK(keys.text() == "label: \"a b\", limit: 2s, count: 3");
  CHECK(keys.names() == Strings{"count", "limit", "label"});
}

TEST_CASE("nested blocks are indented") {
  std::vector<Probe> probes = {{1, {}}};
  Probe probe{1, {}};
  const KeySet keys = {key("one", as::block(as::map(probe, probe_keys))),
                       key("many", as::maps(probes, probe_keys, {}))};
  CHECK(keys.block() == "\n  one:\n    count: 1\n  many:\n    - {count: 1}");
}

TEST_CASE("a callback keeps a large function object alive for its copies") {
  Callback<std::string()> copy;
  CHECK_FALSE(static_cast<bool>(copy));
  {
    const Callback<std::string()> original = [text = std::string(100, 'x')] { return text; };
    copy = original;
  }
  CHECK(copy() == std::string(100, 'x'));
}

}  // namespace
}  // namespace key_set_test
