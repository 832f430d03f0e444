// Tests the functions that split, join and classify text.

#include <doctest/doctest.h>

#include "tools/core/support/text.hpp"

namespace support_text_test {
namespace {

using namespace ordeal::tools;
using Parts = std::vector<std::string>;

TEST_CASE("splitting keeps empty parts, and joining restores the text") {
  CHECK(split_at("", ':').empty());
  CHECK(split_at(":a::b:", ':') == Parts{"", "a", "", "b", ""});
  CHECK(joined(split_at("a::b:", ':'), ":") == "a::b:");
}

TEST_CASE("only ASCII has letters") {
  CHECK(lower_case("ÄbC-1") == "Äbc-1");
  CHECK(has_only_word_characters("a_B-1", "_-"));
  CHECK_FALSE(has_only_word_characters("ä", "_-"));
}

}  // namespace
}  // namespace support_text_test
