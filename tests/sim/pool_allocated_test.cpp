#include "sim/core/pool_allocated.hpp"

#include <doctest/doctest.h>

#include <array>
#include <cstring>
#include <memory>
#include <set>
#include <thread>
#include <vector>

#include "tests/sim/small_world.hpp"

namespace ordeal::sim::tests {
namespace {

template <std::size_t kSize>
struct Thing : PoolAllocated {
  std::array<unsigned char, kSize> bytes;
};

// Tracks the live objects of one size, each filled with its own marker byte.
template <std::size_t kSize>
class Alive {
 public:
  void make(unsigned char fill_byte) {
    things_.push_back(std::make_unique<Thing<kSize>>());
    things_.back()->bytes.fill(fill_byte);
    fill_bytes_.push_back(fill_byte);
  }
  void drop(std::uint64_t which) {
    if (things_.empty()) return;
    which %= things_.size();
    for (const unsigned char byte : things_[which]->bytes) REQUIRE(byte == fill_bytes_[which]);
    things_.erase(things_.begin() + static_cast<std::ptrdiff_t>(which));
    fill_bytes_.erase(fill_bytes_.begin() + static_cast<std::ptrdiff_t>(which));
  }

 private:
  std::vector<std::unique_ptr<Thing<kSize>>> things_;
  std::vector<unsigned char> fill_bytes_;
};

TEST_CASE("blocks of every size keep their contents while others are allocated and freed") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    CAPTURE(seed);
    TestRng rng(seed);
    Alive<1> smallest;
    Alive<16> sixteen;
    Alive<17> seventeen;
    Alive<40> forty;
    Alive<256> largest;
    Alive<257> too_large;
    const auto either = [&](auto& alive) {
      if (rng.below(5) < 3) {
        alive.make(static_cast<unsigned char>(rng.below(256)));
      } else {
        alive.drop(rng.bits());
      }
    };
    for (int i = 0; i < 500; ++i) {
      either(smallest);
      either(sixteen);
      either(seventeen);
      either(forty);
      either(largest);
      either(too_large);
    }
  }
}

TEST_CASE("freed blocks are reused only for allocations of the same size") {
  if (kAddressSanitized) return;  // Under ASan, each object is allocated separately.
  std::vector<std::unique_ptr<Thing<40>>> things(1000);
  std::set<const void*> addresses;
  for (auto& thing : things) {
    thing = std::make_unique<Thing<40>>();
    addresses.insert(thing.get());
  }
  for (auto& thing : things) thing.reset();
  for (int i = 0; i < 10; ++i) {
    const auto other = std::make_unique<Thing<60>>();
    CHECK_FALSE(addresses.contains(other.get()));
  }
  for (auto& thing : things) {
    thing = std::make_unique<Thing<40>>();
    REQUIRE(addresses.erase(thing.get()) == 1);
  }
}

TEST_CASE("a block may be freed on a different thread") {
  std::vector<std::unique_ptr<Thing<40>>> things(1000);
  for (auto& thing : things) thing = std::make_unique<Thing<40>>();
  std::thread([&] { things.clear(); }).join();
  std::thread([&] {
    for (int i = 0; i < 1000; ++i) things.push_back(std::make_unique<Thing<40>>());
  }).join();
  for (auto& thing : things) thing->bytes.fill(7);
}

}  // namespace
}  // namespace ordeal::sim::tests
