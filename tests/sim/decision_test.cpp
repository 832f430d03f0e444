#include "sim/core/decision.hpp"

#include <doctest/doctest.h>

#include <bit>
#include <set>

#include "tests/sim/small_world.hpp"

namespace ordeal::sim::tests {
namespace {

Name random_name(TestRng& rng, std::string* text) {
  static const std::vector<std::string> parts = {"net",    "n1>n3", "faults",        "delay",
                                                 "client", "c4",    "AppendEntries", "0",
                                                 "17",     "007",   "a b",           "x.y"};
  Name name;
  for (std::uint64_t n = 1 + rng.below(6); n > 0; --n) {
    if (!text->empty()) *text += '/';
    if (rng.below(3) == 0) {
      const std::uint64_t number = rng.bits() >> rng.below(64);
      name = name / number;
      *text += std::to_string(number);
    } else {
      const std::string& part = parts[rng.below(parts.size())];
      name = name / part;
      *text += part;
    }
  }
  return name;
}

TEST_CASE("decision name keys and their random bits are pinned") {
  CHECK(Name::parse("net/n1>n3/AppendEntries/17/delay").key() == 5819827585550287396U);
  CHECK(Name::parse("faults/2/victim").key() == 4122758318440738082U);
  CHECK(Name::parse("n2/random/election_timeout/5").key() == 112545041508276032U);
  CHECK(Name::parse("").key() == 3052240598153665437U);
  CHECK(Decisions(7).bits(Name::parse("faults/2/victim")) == 1964398939572310816U);
  CHECK(Decisions(0).bits(Name::parse("faults/2/victim")) == 12127488669915873299U);
  CHECK(hash_bytes("") == 16042780736534955863U);
  CHECK(hash_bytes("AppendEntries") == 13670017895130551615U);
  CHECK(mix(1) == 6238072747940578789U);
}

TEST_CASE("a name parsed from its text is the name built by its parts") {
  constexpr NamePart part = "election_timeout";
  CHECK(Name("n2") / "random" / part / 5 == Name::parse("n2/random/election_timeout/5"));
  CHECK(Name("17") == Name() / 17);
  CHECK(Name() / ~std::uint64_t{0} == Name::parse("18446744073709551615"));
  CHECK(Name("00") != Name() / std::uint64_t{0});
  CHECK(Name("05") != Name() / 5);
  CHECK(Name("18446744073709551616") != Name() / std::uint64_t{0});
  for (std::uint64_t seed = 0; seed < 20'000; ++seed) {
    TestRng rng(seed);
    std::string text;
    const Name name = random_name(rng, &text);
    CAPTURE(text);
    REQUIRE(Name::parse(text) == name);
  }
}

TEST_CASE("different names have different keys") {
  std::set<std::uint64_t> keys;
  std::size_t names = 0;
  for (const char* root : {"net", "n1", "n2", "n11", "n", ""}) {
    for (std::uint64_t k = 0; k < 3000; ++k) {
      for (const char* purpose : {"delay", "lost", "order", "delax"}) {
        keys.insert((Name(root) / k / purpose).key());
        keys.insert((Name(root) / purpose / k).key());
        names += 2;
      }
    }
  }
  CHECK(keys.size() == names);
}

TEST_CASE("each bit of a name or seed flips each output bit half of the time") {
  constexpr int rounds = 4000;
  const Decisions decisions(99);
  for (unsigned in = 0; in < 64; in += 3) {
    int flipped[64] = {};
    int flipped_by_seed[64] = {};
    for (std::uint64_t i = 0; i < rounds; ++i) {
      const std::uint64_t number = random_bits(1, i);
      const std::uint64_t other = number ^ (std::uint64_t{1} << in);
      const std::uint64_t moved =
          decisions.bits(Name("n1") / number) ^ decisions.bits(Name("n1") / other);
      const std::uint64_t by_seed =
          Decisions(number).bits(Name("n1")) ^ Decisions(other).bits(Name("n1"));
      for (unsigned out = 0; out < 64; ++out) {
        flipped[out] += static_cast<int>(moved >> out & 1);
        flipped_by_seed[out] += static_cast<int>(by_seed >> out & 1);
      }
    }
    for (unsigned out = 0; out < 64; ++out) {
      CAPTURE(in);
      CAPTURE(out);
      // Allow six standard deviations of a fair coin, which gives about one false alarm in 10^5
      // runs of this test.
      REQUIRE(std::abs(flipped[out] - rounds / 2) < 6 * 32);
      REQUIRE(std::abs(flipped_by_seed[out] - rounds / 2) < 6 * 32);
    }
  }
}

// Returns Pearson's chi-squared statistic for pairs of values binned into 64 x 64 cells (4095
// degrees of freedom). Independent uniform values fill the cells evenly.
template <class First, class Second>
double chi_squared(First first, Second second) {
  constexpr std::uint64_t draws = 4096 * 64;
  std::vector<int> cells(4096, 0);
  for (std::uint64_t k = 0; k < draws; ++k) {
    ++cells[static_cast<std::size_t>(first(k) >> 58 << 6 | second(k) >> 58)];
  }
  double sum = 0;
  for (const int count : cells) sum += (count - 64.0) * (count - 64.0) / 64.0;
  return sum;
}

TEST_CASE("names that differ by one character, number or seed are not correlated") {
  const Decisions seed_1(1);
  const Decisions two(2);
  const auto value = [](const Decisions& decisions, Name root, const char* purpose) {
    return
        [&decisions, root, purpose](std::uint64_t k) { return decisions.bits(root / k / purpose); };
  };
  const Name n1("n1");
  const Name n2("n2");
  const double limit = 4095 + 6 * 90.5;  // Six standard deviations.
  CHECK(chi_squared(value(seed_1, n1, "delay"), value(seed_1, n2, "delay")) < limit);
  CHECK(chi_squared(value(seed_1, n1, "delay"), value(seed_1, n1, "delaz")) < limit);
  CHECK(chi_squared(value(seed_1, n1, "delay"), value(two, n1, "delay")) < limit);
  CHECK(chi_squared(value(seed_1, n1, "delay"),
                    [&](std::uint64_t k) { return seed_1.bits(n1 / (k + 1) / "delay"); }) < limit);
  CHECK(chi_squared([&](std::uint64_t k) { return Decisions(k).bits(n1); },
                    [&](std::uint64_t k) { return Decisions(k + 1).bits(n1); }) < limit);
}

struct Decided {
  bool chance;
  Duration duration;
  std::uint64_t index;
  std::size_t choice;
};

Decided decide_all(Decisions& decisions) {
  const auto text = [](const char* name) { return [name] { return std::string(name); }; };
  Decided record{};
  record.chance = decisions.chance(Name::parse("a/1/lost"), Probability{}, text("a/1/lost"));
  record.duration =
      decisions.duration(Name::parse("a/1/delay"), Distribution::constant(3ms), text("a/1/delay"));
  record.index = decisions.index(Name::parse("a/1/victim"), 1, text("a/1/victim"));
  record.choice = decisions.choice(Name::parse("a/1/kind"), {"red"}, "a/1/kind");
  return record;
}

TEST_CASE("each kind of decision is overridden by its text") {
  Decisions baseline(1);
  CHECK(baseline.is_fast_path());
  CHECK_FALSE(decide_all(baseline).chance);
  Decisions given(1, {{"a/1/lost", "true"}, {"a/1/delay", "1.5s"}});
  const Decided record = decide_all(given);
  CHECK(record.chance);
  CHECK(record.duration == 1500ms);
  CHECK(given.bad().empty());
  CHECK(given.unused().empty());

  Decisions choice(1, {{"v", "4"}, {"k", "blue"}});
  CHECK(choice.index(Name("v"), 5, [] { return std::string("v"); }) == 4);
  CHECK(choice.choice(Name("k"), {"red", "green", "blue"}, "k") == 2);
}

TEST_CASE("an override of the wrong type is reported once, and the hashed value is used") {
  Decisions decisions(
      1, {{"a/1/lost", "yes"}, {"a/1/delay", "-5ms"}, {"a/1/victim", "1"}, {"a/1/kind", "blue"}});
  decisions.start_recording();
  Decisions baseline(1);
  for (int i = 0; i < 2; ++i) {
    const Decided record = decide_all(decisions);
    const Decided hashed = decide_all(baseline);
    CHECK(record.chance == hashed.chance);
    CHECK(record.duration == hashed.duration);
    CHECK(record.index == hashed.index);
    CHECK(record.choice == hashed.choice);
  }
  REQUIRE(decisions.bad().size() == 4);
  CHECK(decisions.bad()[0].name == "a/1/lost");
  CHECK(decisions.bad()[0].expected == "true or false");
  CHECK(decisions.bad()[1].value == "-5ms");
  CHECK(decisions.bad()[2].expected == "a whole number below 1");
  CHECK(decisions.bad()[3].expected == "one of red");
  CHECK(decisions.unused().empty());
  for (const DecisionRecord& record : decisions.records()) CHECK_FALSE(record.overridden);
}

TEST_CASE("an override that matches no decision is listed as unused") {
  Decisions decisions(1, {{"z/9", "true"}, {"a/1/lost", "true"}, {"b", "5ms"}});
  CHECK(decisions.unused() == std::vector<std::string>{"a/1/lost", "b", "z/9"});
  decide_all(decisions);
  CHECK(decisions.unused() == std::vector<std::string>{"b", "z/9"});
}

TEST_CASE("a listener sees every decision in order and changes none") {
  Decisions silent(5);
  Decisions listening(5, {{"a/1/delay", "8ms"}});
  listening.start_recording();
  CHECK(decide_all(listening).index == decide_all(silent).index);
  CHECK(silent.records().empty());
  REQUIRE(listening.records().size() == 4);
  CHECK(listening.records()[0].name == "a/1/lost");
  CHECK(listening.records()[0].value == "false");
  CHECK(listening.records()[1].value == "8ms");
  CHECK(listening.records()[1].overridden);
  CHECK(listening.records()[2].value == "0");
  CHECK(listening.records()[3].value == "red");
  CHECK_FALSE(listening.records()[3].overridden);
}

TEST_CASE("listed decisions, used as overrides, give the same values under any seed") {
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    const auto decide = [](Decisions& decisions) {
      std::string values;
      for (std::uint64_t k = 0; k < 10; ++k) {
        const auto text = [&](const char* suffix) {
          return [suffix, k] { return "n1/" + std::to_string(k) + "/" + suffix; };
        };
        const Name name = Name("n1") / k;
        values += decisions.chance(name / "lost", Probability::per_million(500'000), text("lost"))
                      ? "lost "
                      : "kept ";
        values += duration_text(
            decisions.duration(name / "delay", Distribution::exponential(1ms), text("delay")));
        values += " " + std::to_string(decisions.index(name / "i", 1000, text("i"))) + ", ";
      }
      return values;
    };
    Decisions first(seed);
    first.start_recording();
    const std::string values = decide(first);
    Overrides overrides;
    for (const DecisionRecord& record : first.records()) overrides[record.name] = record.value;
    Decisions second(seed + 1000, overrides);
    CAPTURE(seed);
    CHECK(decide(second) == values);
    CHECK(second.bad().empty());
    CHECK(second.unused().empty());
  }
}

TEST_CASE("input bytes supply open decisions in order, then the seed takes over") {
  const auto text = [] { return std::string("n1"); };
  const Name n1("n1");
  const Probability half = Probability::per_million(500'000);
  const auto decide = [&](Decisions& decisions) {
    std::string values;
    for (std::uint64_t k = 0; k < 4; ++k) {
      CHECK(decisions.chance(n1 / "sure" / k, Probability::per_million(1'000'000), text));
      CHECK(decisions.index(n1 / "only" / k, 1, text) == 0);
      CHECK(decisions.duration(n1 / "fixed" / k, Distribution::constant(1ms), text) == 1ms);
      values += decisions.chance(n1 / "lost" / k, half, text) ? "lost " : "kept ";
      values += std::to_string(decisions.index(n1 / "i" / k, 16, text)) + " ";
      const Duration span =
          decisions.duration(n1 / "d" / k, Distribution::uniform(0ms, 256ms), text);
      values += std::to_string(span / 1ms) + ", ";
    }
    return values;
  };
  const std::vector<std::uint8_t> bytes = {0, 0, 0, 255, 255, 255, 0, 0x70, 0x80};
  Decisions baseline(7);
  const std::string by_seed = decide(baseline);
  Decisions answered(7);
  answered.use_input_bytes(bytes);
  const std::string values = decide(answered);
  CHECK(values.starts_with("kept 0 0, lost 15 255, kept 7 128, "));
  CHECK(values.ends_with(by_seed.substr(by_seed.rfind(", ", by_seed.size() - 3))));
  CHECK(answered.is_fast_path());

  Decisions listening(7, {{"another", "true"}});
  listening.use_input_bytes(bytes);
  listening.start_recording();
  CHECK(decide(listening) == values);
}

TEST_CASE("without randomness every seed gives the defaults, and overrides still apply") {
  for (const std::uint64_t seed : {1U, 2U, 77U}) {
    CAPTURE(seed);
    Decisions decisions(seed, {{"n1/lost/1", "true"}, {"n1/delay/1", "7ms"}}, Randomness::none);
    const auto text = [] { return std::string("n1"); };
    const Name n1("n1");
    CHECK_FALSE(decisions.chance(n1 / "lost" / 2, Probability::per_million(400'000), text));
    CHECK(decisions.chance(n1 / "lost" / 2, Probability::per_million(1'000'000), text));
    CHECK(decisions.chance(n1 / "lost" / 1, Probability::per_million(400'000), text));
    CHECK(decisions.duration(n1 / "delay" / 1, Distribution::constant(1ms), text) == 7ms);
    CHECK(decisions.duration(n1 / "a", Distribution::uniform(150ms, 300ms), text) == 225ms);
    CHECK(decisions.duration(n1 / "a", Distribution::exponential(5ms, 1ms), text) == 6ms);
    CHECK(decisions.duration(n1 / "a", Distribution::lognormal(5ms, 500), text) == 5ms);
    CHECK(decisions.index(n1 / "a", 10, text) == 0);
    CHECK(decisions.choice(n1 / "a", {"red", "green"}, "n1/a") == 0);
    decisions.start_recording();
    CHECK(decisions.duration(n1 / "b", Distribution::uniform(150ms, 300ms), text) == 225ms);
    CHECK(decisions.records().back().value == "225ms");
  }
}

TEST_CASE("after reseeding, decisions match a world with that seed, except for overrides") {
  const Overrides overrides = {{"n1/delay", "8ms"}};
  Decisions changed(1, overrides);
  changed.reseed(2);
  Decisions second(2, overrides);
  CHECK(changed.seed() == 2);
  for (std::uint64_t k = 0; k < 100; ++k)
    CHECK(changed.bits(Name() / k) == second.bits(Name() / k));
  CHECK(changed.duration(Name::parse("n1/delay"), Distribution::exponential(1ms),
                         [] { return "n1/delay"; }) == 8ms);
}

}  // namespace
}  // namespace ordeal::sim::tests
