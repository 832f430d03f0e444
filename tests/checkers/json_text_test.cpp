#include "checkers/text/json_text.hpp"

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "checkers/formats/read_history.hpp"
#include "checkers/text/write_jsonl.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::json_text_test {
namespace {

TEST_CASE("hand-built JSON text equals the output of a JSON library") {
  testing::Splitmix random(7);
  for (int i = 0; i < 20'000; ++i) {
    std::string text(random.below(12), ' ');
    const bool is_wild = i % 2 == 0;
    for (char& c : text)
      c = static_cast<char>(is_wild ? random.below(256) : 0x20 + random.below(95));
    std::string line = "before";
    add_json_text(line, text);
    const auto replace = nlohmann::json::error_handler_t::replace;
    REQUIRE(line == "before" + nlohmann::json(text).dump(-1, ' ', false, replace));
  }
}

TEST_CASE("a line of our own format is JSON exactly if a JSON library accepts it") {
  const std::string good =
      R"({"index":0,"time":0,"process":-1,"type":"invoke","f":"write","value":["a\u00e9\n",[]],)"
      R"( "other" : {"b\"":[true,false,null,-0.5e+1,0,{}],"c":"\ud83d\ude00)"
      "\xC3\xA9\"}}";
  const std::string_view letters = "\"{}[]:,-+.019eEdnu\\/ \t\r\x01\xA9\xFF";
  testing::Splitmix random(11);
  int read = 0;
  for (int i = 0; i < 20'000; ++i) {
    std::string line = good;
    for (std::uint64_t changes = 1 + random.below(2); changes > 0; --changes) {
      const char letter = letters[random.below(letters.size())];
      const std::size_t at = 1 + random.below(line.size() - 1);
      const std::size_t removed = random.below(2);
      line.replace(at, removed, random.below(2), letter);
    }
    CAPTURE(line);
    std::istringstream input("{\"format\":\"sim-history\",\"version\":1}\n" + line + '\n');
    const HistoryFile file = read_history(input);
    const bool is_json = file.error.message.find("JSON") == std::string::npos;
    REQUIRE(is_json == nlohmann::json::accept(line));
    if (!file.history) continue;
    ++read;
    std::string value;
    add_json_value(value, file.history->values(), file.history->operation(0).input);
    REQUIRE(value == nlohmann::json::parse(line).value("value", nlohmann::json()).dump());
  }
  CHECK(read > 2'000);
}

}  // namespace
}  // namespace ordeal::checkers::json_text_test
