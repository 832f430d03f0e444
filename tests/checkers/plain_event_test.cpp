#include "checkers/formats/plain_event.hpp"

#include <doctest/doctest.h>

#include <sstream>
#include <string>

#include "checkers/formats/read_history.hpp"
#include "checkers/text/write_jsonl.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing::plain_event_test {
namespace {

struct PlainSample {
  std::string format;
  std::string before;
  std::string event;  // without its closing brace
};

std::string history_or_error(const std::string& text, const std::string& format) {
  std::istringstream input(text);
  const HistoryFile file = read_history(input, format);
  if (!file.history) return file.error.text();
  std::ostringstream output;
  write_jsonl(*file.history, output);
  return output.str();
}

// A space before the closing brace leaves an event to the general parser.
TEST_CASE("a plain event is read exactly as the general parsers read it") {
  const PlainSample samples[] = {
      {"jsonl", "{\"format\":\"sim-history\",\"version\":1}\n",
       R"({"index":0,"time":7,"process":1,"type":"invoke","f":"cas","key":"x","value":[null,7])"},
      {"jepsen-json", "{\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"key\":3}\n",
       R"({"process": 1, "type": "ok", "f": "read", "key": 3, "value": "a b", "node": "n1")"},
      {"jepsen-edn", "{:process 1 :type :invoke :f :cas :value [nil 20]}\n",
       R"({:process 1, :type :fail, :f :cas :value [nil 20], :error :no-luck, :index 10)"}};
  constexpr std::string_view kBytes = " ,:\"[]\\-.0159aefiln#;\t\x7f\xc3";
  Splitmix random(1);
  for (const PlainSample& sample : samples) {
    const bool is_json = sample.format != "jepsen-edn";
    REQUIRE(PlainEvents(is_json).at(sample.event + '}', 0) != nullptr);
    for (int round = 0; round < 10'000; ++round) {
      std::string event = sample.event;
      event.replace(random.below(event.size()), random.below(3), random.below(2),
                    kBytes[random.below(kBytes.size())]);
      if (PlainEvents(is_json).at(event + '}', 0) == nullptr) continue;
      CAPTURE(event);
      REQUIRE(history_or_error(sample.before + event + "}\n", sample.format) ==
              history_or_error(sample.before + event + " }\n", sample.format));
    }
  }
}

}  // namespace
}  // namespace ordeal::checkers::testing::plain_event_test
