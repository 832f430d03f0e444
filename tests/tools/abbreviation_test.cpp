#include "tools/analysis/html/abbreviation.hpp"

#include <doctest/doctest.h>

#include "sim/core/hash.hpp"
#include "tools/core/report/headline.hpp"
#include "tools/core/support/markup.hpp"

namespace ordeal::tools {
namespace {

int nonzero_first(const TextField& field) { return field.value != "0"; }

TEST_CASE("an abbreviation omits type names, and then the least important fields") {
  const std::string text = R"(Put{slot: Slot{term: 0, index: 7}, ttl: 0, key: "a, }"})";
  CHECK(abbreviated(text, 80, nonzero_first) == text);
  CHECK(abbreviated(text, 52, nonzero_first) ==
        R"(Put{slot: {term: 0, index: 7}, ttl: 0, key: "a, }"})");
  CHECK(abbreviated(text, 40, nonzero_first) == R"(Put{slot: {index: 7}, key: "a, }" …})");
  CHECK(abbreviated("Log{entries: [Entry{term: 1}, Entry{term: 0}]}", 30, nonzero_first) ==
        "Log{entries: [{term: 1} …] …}");
  CHECK(abbreviated("Run{op: Delete{key: x}, ttl: 0}", 28, nonzero_first) ==
        "Run{op: Delete{key: x} …}");
}

TEST_CASE("an abbreviation fits even with unbalanced brackets") {
  constexpr std::string_view kAlphabet = "{}[]\",: a0\\";
  for (std::uint64_t seed = 0; seed < 2000; ++seed) {
    std::string text;
    while (text.size() < 30) text += kAlphabet[sim::fold(seed, text.size()) % kAlphabet.size()];
    REQUIRE(display_width(abbreviated(text, seed % 30, nonzero_first)) <= seed % 30);
  }
}

TEST_CASE("a headline has two lines, and ends after a clause if it can") {
  CHECK(headline_of("safe: one two three four", 20).rest.empty());
  const Headline clause = headline_of("safe: one two three; four {five: six} seven eight nine", 20);
  CHECK(clause.text == "safe: one two three");
  CHECK(clause.rest == "four {five: six} seven eight nine");
  const Headline words = headline_of("safe: one two three four five six seven eight nine", 20);
  CHECK(words.text == "safe: one two three four five six ...");
  CHECK(words.rest == "safe: one two three four five six seven eight nine");
}

}  // namespace
}  // namespace ordeal::tools
