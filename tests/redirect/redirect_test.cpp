#include <doctest/doctest.h>
#include <malloc.h>

#include <cstdio>

#include "sim/library/libc_redirect.hpp"
#include "tests/redirect/c_library.hpp"
#include "tests/sim/small_world.hpp"

// NOLINTNEXTLINE(bugprone-reserved-identifier)
extern "C" [[gnu::weak]] std::size_t __sanitizer_get_current_allocated_bytes();

namespace ordeal::sim::tests {
namespace {

std::size_t allocated_bytes() {
  if (kAddressSanitized) return __sanitizer_get_current_allocated_bytes();
  return mallinfo2().uordblks + mallinfo2().hblkhd;
}

struct Redirected {
  Redirected(Node& node, RedirectOptions options) : redirect(node, options) {}
  LibcRedirect redirect;
};

struct Cluster {
  explicit Cluster(std::uint64_t seed = 1, RedirectOptions options = {})
      : world(constant_latency(1ms, seed)),
        first(world.add_node("n1", runs<Redirected>(options))),
        second(world.add_node("n2", runs<Redirected>(options))) {
    world.start(first.id());
    world.start(second.id());
    world.run_for(1s);
  }
  void run(Node& node, Task body) {
    node.spawn("test", std::move(body));
    REQUIRE(world.run_for(1s));
  }
  static std::size_t heap_size(const Node& node) {
    return node.program<Redirected>()->redirect.heap_size();
  }

  World world;
  Node& first;
  Node& second;
};

TEST_CASE("every allocation function allocates from the heap of the calling node") {
  Cluster c;
  std::size_t leaked = 0;
  c.run(c.first, [&] { leaked = leak_with_every_function(); });
  CHECK(leaked > 0);
  CHECK(c.heap_size(c.first) == leaked);
  CHECK(c.heap_size(c.second) == 0);
}

TEST_CASE("a crash frees the heap of that node only") {
  constexpr std::size_t kSize = 8 << 20;
  Cluster c;
  char* survivor = nullptr;
  c.run(c.first, [] { allocate(kSize); });
  c.run(c.second, [&] { survivor = allocate(kSize); });
  const std::size_t before = allocated_bytes();
  c.world.crash(c.first.id());
  CHECK((before - allocated_bytes() + kSize / 2) / kSize == 1);
  CHECK(survivor[100] == '\xbe');
  std::free(survivor);  // Outside the node.
  CHECK(c.heap_size(c.second) == 0);
}

TEST_CASE("allocations of the simulator and of the runtimes do not belong to the node") {
  struct alignas(128) Aligned {};
  Cluster c;
  c.run(c.first, [&] {
    c.first.disk().append("file", std::string(1000, 'x'));
    const auto array = std::make_unique<char[]>(100);
    const auto aligned = std::make_unique<Aligned>();
    char* text = nullptr;
    CHECK(asprintf(&text, "%d", 1) == 1);
    CHECK(c.heap_size(c.first) == 0);
    std::free(text);
  });
  c.world.crash(c.first.id(), UnsyncedWrites::keep);
  CHECK(c.first.disk().read("file") == std::string(1000, 'x'));
}

TEST_CASE("random numbers depend on the seed and the node") {
  const auto rolls = [](std::uint64_t seed) {
    Cluster c(seed);
    std::vector<unsigned long long> values;
    for (Node* node : {&c.first, &c.first, &c.second}) {
      c.run(*node, [&] { values.push_back(roll()); });
    }
    return values;
  };
  const auto values = rolls(1);
  CHECK(values == rolls(1));
  CHECK(values != rolls(2));
  CHECK(values[0] != values[1]);
  CHECK(values[0] != values[2]);
}

TEST_CASE("the clocks are those of the node, and reading them is counted") {
  Cluster c;
  c.world.step_wall(c.first.id(), 100s);
  c.run(c.first, [&] {
    CHECK(seconds_of_day() == 3600 + 1 + 100);
    CHECK(std::chrono::system_clock::now().time_since_epoch() == 3701s);
    CHECK(std::chrono::steady_clock::now().time_since_epoch() == c.first.clock().monotonic());
  });
  CHECK(c.first.clock().wall_reads() == 4);
}

TEST_CASE("other code and disabled groups get the real functions") {
  const auto check_real = [] {
    CHECK(std::chrono::system_clock::now().time_since_epoch() > 24h * 365);
    CHECK(roll() != roll());
  };
  Cluster redirected;
  check_real();
  redirected.run(add_machine(redirected.world, "client"), check_real);
  Cluster c(1, {.heap = false, .random = false, .clocks = false});
  char* block = nullptr;
  c.run(c.first, check_real);
  c.run(c.first, [&] { block = allocate(10); });
  CHECK(c.heap_size(c.first) == 0);
  std::free(block);
}

}  // namespace
}  // namespace ordeal::sim::tests
