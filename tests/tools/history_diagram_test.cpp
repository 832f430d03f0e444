// Tests the contents and layout of the diagram of a checked history.

#include <doctest/doctest.h>

#include <algorithm>
#include <map>

#include "tests/tools/checked_histories.hpp"
#include "tools/analysis/html/diagram_layout.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"

namespace diagram_test {
namespace {

using namespace ordeal::checkers;
using namespace ordeal::tools;
using Part = DrawnOperation::Part;

DiagramLayout layout_of(const Evaluated& evaluated) {
  const Selection selection = select_operations(evaluated.evaluated());
  return lay_out(evaluated.evaluated(), selection, find_references(evaluated.evaluated()),
                 drawn_order(evaluated.evaluated(), selection));
}

const Bar& bar_of(const DiagramLayout& layout, OperationId id) {
  const auto bar = std::ranges::find(layout.bars, id, &Bar::id);
  REQUIRE(bar != layout.bars.end());
  return *bar;
}

TEST_CASE("an invalid history: the witness is highlighted and annotated with its reasons") {
  const Evaluated stale = evaluate_text(kStale, "linearizable");
  REQUIRE(stale.report.witness == std::vector<OperationId>{0, 1, 3});
  const DiagramLayout layout = layout_of(stale);
  for (const OperationId id : stale.report.witness) {
    CHECK(bar_of(layout, id).part == Part::witness);
    CHECK(bar_of(layout, id).is_culprit == (id == stale.report.culprit));
  }
  CHECK(bar_of(layout, 2).part == Part::neighbour);
  CHECK(bar_of(layout, 3).label.front() == "read \xE2\x86\x92 3  \xE2\x86\x90 impossible");
  // The first reason is "write = 7 returned (5.000) before the read began (6.000)".
  const auto badge_x = [&](OperationId id, std::size_t reason) {
    for (const Badge& badge : bar_of(layout, id).badges) {
      if (badge.reason == reason) return badge.x;
    }
    return -1;
  };
  CHECK(std::abs(badge_x(1, 1) - bar_of(layout, 1).end) < 20);
  CHECK(std::abs(badge_x(3, 1) - bar_of(layout, 3).begin) < 20);
  REQUIRE(!layout.arrows.empty());
  CHECK(layout.arrows[0].order.from == 1);
  CHECK(layout.arrows[0].order.to == 3);
  CHECK(layout.arrows[0].from_x == bar_of(layout, 1).end);
  CHECK(layout.arrows[0].to_x == bar_of(layout, 3).begin);
  const std::string page = stale.html();
  CHECK(markup_problem(page) == "");
  for (const std::string& reason : stale.report.reasons) CHECK(contains(page, escaped(reason)));
  CHECK(contains(page,
                 "LIN001 stale read: a read returned a value that had already been "
                 "overwritten. Impossible: read \xE2\x86\x92 3, by c0, from 6.000 s to 8.000 s."));
  CHECK(contains(page,
                 "All 4 operations are drawn: 3 that are together impossible, and 1 that was "
                 "concurrent."));
}

TEST_CASE("the badges of reasons do not depend on their wording, for any family of checkers") {
  constexpr const char* kSameId =
      "{:index 0 :process 0 :type :invoke :f :generate :value nil}\n"
      "{:index 1 :process 0 :type :ok :f :generate :value 7}\n"
      "{:index 2 :process 0 :type :invoke :f :generate :value nil}\n"
      "{:index 3 :process 0 :type :ok :f :generate :value 7}\n";
  Evaluated ids = evaluate_text(kSameId, "unique-ids");
  for (std::string& reason : ids.report.reasons) reason = "?";
  CHECK(find_references(ids.evaluated()).mentions == std::vector<Mention>{{0, 0}, {1, 1}});

  Evaluated stale = evaluate_text(kStale, "linearizable");
  for (std::string& reason : stale.report.reasons) reason = "?";
  const std::vector<Mention> mentions = find_references(stale.evaluated()).mentions;
  CHECK(std::ranges::count(mentions, Mention{0, 1, Mention::At::completion}) == 1);
  CHECK(std::ranges::count(mentions, Mention{0, 3, Mention::At::invocation}) == 1);
}

// Checks that bars in one lane do not overlap and that earlier operations are drawn to the left.
void check_places(const Evaluated& evaluated, const DiagramLayout& layout) {
  for (const Bar& a : layout.bars) {
    CHECK(a.begin < a.end);
    CHECK(a.end <= layout.width);
    CHECK(a.top + a.height <= layout.height);
    for (const std::string& line : a.label) {
      CHECK(static_cast<int>(display_width(line)) * 7 <= a.end - a.begin);
    }
    const Operation& first_operation = evaluated.history.operation(a.id);
    CHECK(a.is_open == first_operation.is_info());
    if (a.is_open) CHECK(a.end == layout.width);
    for (const Bar& b : layout.bars) {
      const Operation& other = evaluated.history.operation(b.id);
      if (a.id == b.id) continue;
      CHECK((a.lane == b.lane) == (first_operation.process == other.process));
      if (a.lane == b.lane) CHECK((a.end < b.begin || b.end < a.begin));
      if (first_operation.effect_before() < other.invoke_event) CHECK(a.end < b.begin);
      const bool both = first_operation.invoke_event < other.effect_before() &&
                        other.invoke_event < first_operation.effect_before();
      if (both) CHECK((a.begin < b.end && b.begin < a.end));
    }
  }
}

TEST_CASE("positions reflect happened-before; no two bars of a lane overlap") {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    CAPTURE(seed);
    const bool stale = seed % 2 == 0;
    const Evaluated evaluated = evaluate(busy_registers({.operations = 150,
                                                         .clients = 1 + seed,
                                                         .keys = 1 + seed % 3,
                                                         .seed = seed,
                                                         .stale = stale,
                                                         .crash_per_mille = 30}),
                                         "linearizable");
    CHECK((evaluated.report.verdict == Verdict::invalid) == stale);
    check_places(evaluated, layout_of(evaluated));
    CHECK(markup_problem(evaluated.html()) == "");
  }
}

TEST_CASE("a long history is drawn as a window, with a note on the omitted part") {
  for (const bool stale : {false, true}) {
    for (const std::uint64_t keys : {1U, 7U}) {
      CAPTURE(stale);
      CAPTURE(keys);
      const Evaluated evaluated = evaluate(
          busy_registers({.operations = 3'000, .clients = 20, .keys = keys, .stale = stale}),
          "linearizable");
      REQUIRE(evaluated.report.verdict == (stale ? Verdict::invalid : Verdict::valid));
      const Selection selection = select_operations(evaluated.evaluated());
      const std::size_t drawn = selection.operations.size();
      CHECK(drawn <= std::max(kWindowMax, evaluated.report.witness.size() + kNeighboursDrawnMax));
      CHECK(drawn + selection.other_keys + selection.before + selection.between + selection.after ==
            3'000);
      CHECK(selection.key.has_value() == (keys > 1));
      CHECK((selection.other_keys > 0) == (keys > 1));
      for (const OperationId id : evaluated.report.witness) {
        CHECK(std::ranges::count(selection.operations, id, &DrawnOperation::id) == 1);
      }
      const std::string page = evaluated.html();
      CHECK(count_in(page, "class=\"bar ") == drawn);
      CHECK(contains(page, std::to_string(drawn) + " of 3,000 operations are drawn"));
      const std::pair<std::uint64_t, const char*> omitted[] = {
          {selection.other_keys, " of other keys"},
          {selection.before, " that began before"},
          {selection.between, " in between"},
          {selection.after, " that began after"}};
      for (const auto& [count, words] : omitted) {
        if (count > 0) CHECK(contains(page, grouped(count) + words));
      }
      CHECK(page.size() < 200'000);
    }
  }
}

TEST_CASE("a witness beyond bounds is drawn in part, and the report says so") {
  Evaluated evaluated =
      evaluate(busy_registers({.operations = 1'000, .stale = true}), "linearizable");
  evaluated.report.witness.clear();
  for (OperationId id = 0; id < 500; ++id) evaluated.report.witness.push_back(id);
  evaluated.report.culprit = 450;
  const Selection selection = select_operations(evaluated.evaluated());
  CHECK(std::ranges::count(selection.operations, Part::witness, &DrawnOperation::part) ==
        kWitnessDrawnMax);
  CHECK(std::ranges::count(selection.operations, 450U, &DrawnOperation::id) == 1);
  CHECK(selection.of_witness == 500 - kWitnessDrawnMax);
  CHECK(contains(evaluated.html(), "among them 300 more that are impossible together with those"));
}

TEST_CASE("a valid history: every place in the order is marked, within its bar and in its order") {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    CAPTURE(seed);
    const Evaluated evaluated = evaluate(busy_registers({.operations = seed < 5 ? 60U : 400U,
                                                         .clients = 8,
                                                         .keys = seed % 2 + 1,
                                                         .seed = seed,
                                                         .crash_per_mille = 20}),
                                         "linearizable");
    REQUIRE(evaluated.report.verdict == Verdict::valid);
    const Selection selection = select_operations(evaluated.evaluated());
    const DrawnOrder order = drawn_order(evaluated.evaluated(), selection);
    const DiagramLayout layout = layout_of(evaluated);
    CHECK(order.respects_real_time);
    REQUIRE(layout.dots.size() == order.positions.size());
    std::map<OperationId, std::string> numbers;
    for (const KeyReport& key : evaluated.report.keys) {
      for (std::size_t i = 0; i < key.order.size(); ++i) {
        numbers[key.order[i]] = std::to_string(i + 1);
      }
    }
    std::size_t placed = 0;
    for (const DrawnOperation& drawn : selection.operations) placed += numbers.count(drawn.id);
    CHECK(placed == order.positions.size());
    for (std::size_t i = 0; i < order.positions.size(); ++i) {
      const Bar& bar = bar_of(layout, order.positions[i].id);
      CHECK(order.positions[i].label == numbers.at(bar.id));
      CHECK(layout.dots[i].number == numbers.at(bar.id));
      CHECK((bar.begin < layout.dots[i].x && layout.dots[i].x < bar.end));
      CHECK((bar.top < layout.dots[i].y && layout.dots[i].y < bar.top + bar.height));
      if (layout.dots[i].is_joined) CHECK(layout.dots[i - 1].x < layout.dots[i].x);
    }
    CHECK(count_in(evaluated.html(), "class=\"dot\"") == order.positions.size());
  }
}

TEST_CASE("a cycle of transactions: an arrow for each step, with its kind, its key, its reason") {
  const Evaluated skew = evaluate_text(kSkew, "serializable");
  REQUIRE(skew.report.verdict == Verdict::invalid);
  const DiagramLayout layout = layout_of(skew);
  REQUIRE(layout.arrows.size() == 2);
  CHECK(kind_text(layout.arrows[0].order) == "rw x");
  CHECK(kind_text(layout.arrows[1].order) == "rw y");
  for (const Arrow& arrow : layout.arrows) {
    const Bar& from = bar_of(layout, arrow.order.from);
    const Bar& to = bar_of(layout, arrow.order.to);
    CHECK((from.begin <= arrow.from_x && arrow.from_x <= from.end));
    CHECK((to.begin <= arrow.to_x && arrow.to_x <= to.end));
    CHECK(contains(skew.report.reasons[arrow.order.reason - 1], " < "));
  }
  CHECK(bar_of(layout, 0).label.front() == "T1  r x \xE2\x86\x92 [], append y 1");
  const std::string page = skew.html();
  CHECK(markup_problem(page) == "");
  CHECK(count_in(page, "class=\"arrow step rw\"") == 2);
  CHECK(contains(page,
                 "T1 &lt; T2, because T1 did not observe T2&#39;s append of 1 to key x. "
                 "<span class=\"edge\">rw x</span>"));
}

// Three writers and two readers, each on its own process. No read reveals the order of the writes.
const char* const kNoOrder =
    "w(100004,1,0,0)\nw(100003,1,0,0)\nw(100001,8,1,1)\nw(100004,8,1,1)\n"
    "w(100001,10,2,2)\nw(100003,10,2,2)\nw(100004,10,2,2)\n"
    "r(100003,10,3,3)\nr(100001,8,3,3)\nr(100004,8,4,4)\nr(100003,1,4,4)\n";

TEST_CASE("no version order: the cases are shown side by side with every step's text") {
  const Evaluated evaluated = evaluate_text(kNoOrder, "serializable", {}, true);
  REQUIRE(evaluated.report.code == "TXN020");
  std::string reasons;
  for (const std::string& reason : evaluated.report.reasons) reasons += reason + '\n';
  CHECK(contains(reasons,
                 "T4 and T2 both wrote key 100004, and no read shows which was first. Suppose T4 < "
                 "T2.\nT1 < T2, because T2's write of 1 to key 100004 came after the one T1 read.\n"
                 "However, T2 < T1, because T1 observed T2's write of 1 to key 100003: a "
                 "contradiction.\nSo T2 < T4.\n"));
  CHECK(evaluated.certification.verification.outcome == Verification::Outcome::verified);
  const DiagramLayout layout = layout_of(evaluated);
  REQUIRE(layout.arrows.size() > 8);
  for (const Arrow& arrow : layout.arrows) {
    CHECK(arrow.label_x >= arrow.label_half);
    CHECK(arrow.label_x + arrow.label_half <= layout.width);
    for (const Arrow& other : layout.arrows) {
      const bool may_touch = &arrow == &other || std::abs(arrow.label_y - other.label_y) >= 20;
      const int apart = std::abs(arrow.label_x - other.label_x);
      CHECK((may_touch || apart >= arrow.label_half + other.label_half));
    }
  }
}

// Checks that the reasons give each edge the same dependency type as the certificate.
void check_kinds(const std::string& text, std::string_view level, const std::string& kinds) {
  const Evaluated evaluated = evaluate_text(text, level, {}, true);
  CAPTURE(text);
  REQUIRE(evaluated.report.verdict == Verdict::invalid);
  std::vector<std::string> found;
  for (const Precedence& order : find_references(evaluated.evaluated()).precedences) {
    found.push_back(kind_text(order));
    for (const DependencyStep& step : evaluated.certification.certificate.cycle) {
      if (step.from != order.from || step.to != order.to) continue;
      CHECK(static_cast<int>(step.kind) == static_cast<int>(order.kind));
    }
  }
  std::ranges::sort(found);
  std::string words;
  for (const std::string& kind : found) words += (words.empty() ? "" : ", ") + kind;
  CHECK(words == kinds);
}

// The arrows of a cycle come from the data of its reasons and do not depend on their wording.
TEST_CASE("a cycle whose reasons are worded otherwise has the same arrows") {
  Evaluated skew = evaluate_text(kSkew, "serializable");
  for (std::string& reason : skew.report.reasons) {
    reason = "T2 < T1, because T1 was over before T2 began: " + std::to_string(reason.size());
  }
  const DiagramLayout layout = layout_of(skew);
  REQUIRE(layout.arrows.size() == 2);
  CHECK(kind_text(layout.arrows[0].order) == "rw x");
  CHECK(kind_text(layout.arrows[1].order) == "rw y");
  CHECK(layout.arrows[0].order.from == skew.report.steps[0].step.from);
  CHECK(layout.arrows[0].order.to == skew.report.steps[0].step.to);
  CHECK(bar_of(layout, 0).label.front().starts_with("T1  "));
}

// Returns a sequential EDN history from pairs of a process and its micro-operations.
std::string one_by_one(const std::vector<std::pair<int, std::string>>& transactions) {
  std::string text;
  int index = 0;
  for (const auto& [process, parts] : transactions) {
    for (const char* type : {":invoke", ":ok"}) {
      text += "{:index " + std::to_string(index++) + " :process " + std::to_string(process) +
              " :type " + type + " :f :txn :value " + parts + "}\n";
    }
  }
  return text;
}

TEST_CASE("steps of every kind are drawn distinctly, for lists and for registers") {
  check_kinds(one_by_one({{0, "[[:append x 1]]"}, {1, "[[:r x []]]"}, {1, "[[:r x [1]]]"}}),
              "strict-serializable", "realtime, rw x");
  check_kinds(one_by_one({{0, "[[:append x 1]]"}, {0, "[[:r x []]]"}, {1, "[[:r x [1]]]"}}),
              "strong-session-serializable", "process, rw x");
  check_kinds(one_by_one({{0, "[[:append x 1] [:r y [1]]]"}, {1, "[[:append y 1] [:r x [1]]]"}}),
              "serializable", "wr x, wr y");
  check_kinds(one_by_one({{0, "[[:append x 1] [:append y 2]]"},
                          {1, "[[:append x 2] [:append y 1]]"},
                          {2, "[[:r x [1 2]] [:r y [1 2]]]"}}),
              "serializable", "ww x, ww y");
  check_kinds(one_by_one({{0, "[[:w x 1] [:r y 1]]"}, {1, "[[:w y 1] [:r x 1]]"}}), "serializable",
              "wr x, wr y");
  check_kinds(one_by_one({{0, "[[:w x 1]]"},
                          {0, "[[:r x 1] [:w x 2] [:r y nil]]"},
                          {1, "[[:r x 1] [:w y 2] [:r x 1]]"},
                          {1, "[[:r x 2] [:r y 2]]"}}),
              "serializable", "rw x, rw y");
}

TEST_CASE("an undecided history: the key and the operations that remained so") {
  CheckOptions few;
  few.model = "mutex";
  few.steps_max = 20;
  std::string text;
  for (int i = 0; i < 12; ++i) {
    const std::string process = std::to_string(i);
    text += "{:index " + std::to_string(i) + " :process " + process + " :type :invoke :f " +
            (i % 2 == 0 ? ":acquire" : ":release") + " :value nil}\n";
  }
  for (int i = 0; i < 12; ++i) {
    text += "{:index " + std::to_string(12 + i) + " :process " + std::to_string(i) +
            " :type :ok :f " + (i % 2 == 0 ? ":acquire" : ":release") + " :value nil}\n";
  }
  const Evaluated unknown = evaluate_text(text, "linearizable", few);
  REQUIRE(unknown.report.verdict == Verdict::unknown);
  const DiagramLayout layout = layout_of(unknown);
  CHECK(layout.bars.size() == 12);
  for (const Bar& bar : layout.bars) CHECK(bar.part == Part::undecided);
  CHECK(layout.dots.empty());
  const std::string page = unknown.html();
  CHECK(contains(page, "Not decided: the budget of 20 steps ran out"));
  CHECK(count_in(page, "class=\"bar undecided") == 12);
}

TEST_CASE("failed and unfinished operations are drawn distinctly") {
  const Evaluated evaluated = evaluate_text(
      "{:index 0 :process 0 :type :invoke :f :write :value 1}\n"
      "{:index 1 :process 1 :type :invoke :f :write :value 2}\n"
      "{:index 2 :process 0 :type :fail :f :write :value 1}\n"
      "{:index 3 :process 1 :type :info :f :write :value 2}\n"
      "{:index 4 :process 2 :type :invoke :f :read :value nil}\n"
      "{:index 5 :process 2 :type :ok :f :read :value 2}\n",
      "linearizable");
  const std::string page = evaluated.html();
  CHECK(contains(page, "class=\"bar plain update failed\""));
  CHECK(contains(page, "class=\"bar plain update open\""));
  CHECK(contains(page, "style=\"fill:url(#hatch1)\""));
  CHECK(contains(page, ", end unknown"));
  const DiagramLayout layout = layout_of(evaluated);
  CHECK(bar_of(layout, 1).end == layout.width);
  CHECK(bar_of(layout, 0).end < bar_of(layout, 2).begin);
}

}  // namespace
}  // namespace diagram_test
