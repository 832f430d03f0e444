// Tests the HTML page around a diagram: its markup, and how `sim check --diagram` writes it.

#include <doctest/doctest.h>

#include "tests/tools/checked_histories.hpp"
#include "tests/tools/cli_fixtures.hpp"
#include "tools/core/support/markup.hpp"

namespace diagram_test {
namespace {

using namespace ordeal::checkers;
using namespace ordeal::tools;
using cli_test::Result;
using cli_test::TestDirectory;

TEST_CASE("history text cannot inject markup, hide text or reverse the text direction") {
  CHECK(escaped("a<b>&\"'c") == "a&lt;b&gt;&amp;&quot;&#39;c");
  CHECK(escaped("\x01\x7F") == "\xEF\xBF\xBD\xEF\xBF\xBD");
  CHECK(escaped("\xC3\xA9 \xE2\x86\x92 \xF0\x9F\x98\x80") ==
        "\xC3\xA9 \xE2\x86\x92 \xF0\x9F\x98\x80");
  // Truncated and overlong sequences, a surrogate, a code point beyond Unicode, and bidirectional
  // and other control characters.
  for (const char* bad : {"\xC3", "\xE2\x86", "\xC0\xAF", "\xED\xA0\x80", "\xF5\x80\x80\x80",
                          "\xE2\x80\xAE", "\xE2\x81\xA6", "\xC2\x85"}) {
    CHECK(contains(escaped(bad), "\xEF\xBF\xBD"));
    CHECK(!contains(escaped(bad), bad));
  }
  const Evaluated hostile = evaluate_text(
      "{:index 0 :process \"<b>\" :type :invoke :f :write :value "
      "\"</pre><script>alert(1)</script>\"}\n"
      "{:index 1 :process \"<b>\" :type :ok :f :write :value \"</pre><script>alert(1)</script>\"}\n"
      "{:index 2 :process \"<b>\" :type :invoke :f :read :value nil}\n"
      "{:index 3 :process \"<b>\" :type :ok :f :read :value \"\\\"onload='x'\"}\n",
      "linearizable");
  CHECK(hostile.report.verdict == Verdict::invalid);
  const std::string page = hostile.html("<u>\".edn");
  CHECK(markup_problem(page) == "");
  CHECK(count_in(page, "<script>") == 1);
  CHECK(count_in(page, "</pre>") == 1);
  for (const char* part : {"<b>", "<u>", "\"onload", "alert(1)</script>"}) {
    CHECK_MESSAGE(!contains(page, part), part);
  }
}

TEST_CASE("a label is truncated to the available width in columns, not bytes") {
  CHECK(shortened("write x = 3", 20) == "write x = 3");
  CHECK(shortened("write x = 3", 11) == "write x = 3");
  CHECK(shortened("write x = 3", 7) == "write \xE2\x80\xA6");
  CHECK(shortened("\xC3\xA9\xC3\xA9\xC3\xA9", 2) == "\xC3\xA9\xE2\x80\xA6");
  CHECK(shortened("abc", 0).empty());
  CHECK(display_width("\xE6\xBC\xA2\xE5\xAD\x97") == 4);
}

TEST_CASE("pages of every kind of history: well formed, self-contained, the same each time") {
  struct Kind {
    const char* checker;
    std::string text;
  };
  const std::vector<Kind> kinds = {
      {"linearizable", kStale},
      {"linearizable",
       "{:process 0, :type :invoke, :f :put, :key \"0\", :value \"x\"}\n"
       "{:process 0, :type :ok, :f :put, :key \"0\", :value \"x\"}\n"
       "{:process 0, :type :invoke, :f :get, :key \"0\", :value nil}\n"
       "{:process 0, :type :ok, :f :get, :key \"0\", :value \"y\"}\n"},
      {"serializable", kSkew},
      {"snapshot-isolation", kSkew},
      {"serializable", "w 1 1\n=====\nr 1 1\nw 1 2\n"},
      {"sequential-consistency", kStale},
      {"monotonic-reads", kStale},
      {"bank",
       "{:index 0 :process 0 :type :invoke :f :read :value nil}\n"
       "{:index 1 :process 0 :type :ok :f :read :value {0 10, 1 10}}\n"
       "{:index 2 :process 1 :type :invoke :f :transfer :value {:from 0 :to 1 :amount 4}}\n"
       "{:index 3 :process 1 :type :ok :f :transfer :value {:from 0 :to 1 :amount 4}}\n"
       "{:index 4 :process 0 :type :invoke :f :read :value nil}\n"
       "{:index 5 :process 0 :type :ok :f :read :value {0 6, 1 10}}\n"},
      {"set",
       "{:index 0 :process 0 :type :invoke :f :add :value 1}\n"
       "{:index 1 :process 0 :type :ok :f :add :value 1}\n"
       "{:index 2 :process 0 :type :invoke :f :read :value nil}\n"
       "{:index 3 :process 0 :type :ok :f :read :value []}\n"},
      {"linearizable",
       "{:index 0 :process 0 :type :invoke :f :enqueue :value 1}\n"
       "{:index 1 :process 0 :type :ok :f :enqueue :value 1}\n"
       "{:index 2 :process 0 :type :invoke :f :dequeue :value nil}\n"
       "{:index 3 :process 0 :type :ok :f :dequeue :value 2}\n"}};
  for (const Kind& kind : kinds) {
    CAPTURE(kind.checker);
    CAPTURE(kind.text);
    const Evaluated evaluated = evaluate_text(kind.text, kind.checker, {}, true);
    const std::string page = evaluated.html();
    CHECK(markup_problem(page) == "");
    CHECK(page == evaluate_text(kind.text, kind.checker, {}, true).html());
    CHECK(contains(page, std::string(kind.checker) + ": "));
    for (const char* outside : {"http", "src=", "@import", "<link", "<img"}) {
      CHECK_MESSAGE(!contains(page, outside), outside);
    }
    CHECK(count_in(page, "url(") == count_in(page, "url(#"));
    CHECK(count_in(page, "class=\"bar ") == count_in(page, "<tr id=\"op1-"));
    CHECK(contains(page, "prefers-color-scheme: dark"));
    CHECK(contains(page, "<title id=\"title1\">"));
    CHECK(contains(page, "<desc id=\"desc1\">"));
  }
}

TEST_CASE("an empty history has a report that says so") {
  Evaluated empty;
  empty.report.checker = "linearizable";
  const std::string page = empty.html();
  CHECK(markup_problem(page) == "");
  CHECK(contains(page, "there is nothing to draw"));
  CHECK(!contains(page, "<svg"));
}

TEST_CASE("sim check --diagram writes the report, names it, and keeps its verdict") {
  const TestDirectory directory;
  directory.write("stale.edn", kStale);
  const Result drawn = directory.sim({"check", "stale.edn", "--diagram", "out.html"});
  CHECK(drawn.exit == 1);
  CHECK(drawn.err.empty());
  CHECK(contains(drawn.out, "\n  diagram  out.html   4 operations\n"));
  const std::string page = directory.read("out.html");
  CHECK(markup_problem(page) == "");
  CHECK(contains(page, "stale.edn"));
  CHECK(directory.sim({"check", "stale.edn", "--diagram", "again.html"}).exit == 1);
  CHECK(directory.read("again.html") == page);

  // The page has one verdict per checker, and the order that `--verify` would find.
  directory.write("skew.edn", kSkew);
  CHECK(directory
            .sim({"check", "skew.edn", "--checker", "serializable", "--checker",
                  "snapshot-isolation", "--diagram", "two.html"})
            .exit == 1);
  const std::string two = directory.read("two.html");
  CHECK(markup_problem(two) == "");
  CHECK(count_in(two, "<section") == 2);
  CHECK(contains(two, "class=\"dot\""));
}

TEST_CASE("a diagram shows one history and never overwrites a history file") {
  const TestDirectory directory;
  directory.write("a.edn", kStale);
  directory.write("b.edn", kStale);
  const auto refused = [&](const std::vector<std::string>& words, const std::string& says) {
    const Result result = directory.sim(words);
    CAPTURE(result.err);
    CHECK(result.exit == 64);
    CHECK(contains(result.err, says));
    CHECK(result.out.empty());
    CHECK(!directory.has("out.html"));
  };
  refused({"check", "a.edn", "b.edn", "--diagram", "out.html"},
          "error[CLI005]: --diagram draws one history; 2 were named");
  refused({"check", ".", "--diagram", "out.html"}, "error[CLI005]: --diagram draws one history");
  refused({"check", "a.edn", "--diagram", "./a.edn"},
          "error[CLI006]: --diagram would overwrite the history");
  refused({"check", "a.edn", "--diagram", "-"},
          "error[CLI006]: --diagram takes the name of a file");
  CHECK(directory.read("a.edn") == kStale);

  directory.write("bad.edn", "{:index 0 :process 0 :type :ok :f :read :value 3}\n");
  directory.write("out.html", "before");
  CHECK(directory.sim({"check", "bad.edn", "--diagram", "out.html"}).exit == 65);
  CHECK(directory.read("out.html") == "before");
}

TEST_CASE("an unwritable diagram is an error with exit 74, but a violation takes precedence") {
  const TestDirectory directory;
  directory.write("stale.edn", kStale);
  directory.write("good.edn", std::string(kStale).substr(0, std::string(kStale).find("{:index 7")));
  for (const char* absent : {"no/such/folder/out.html", "."}) {
    const Result good = directory.sim({"check", "good.edn", "--diagram", absent});
    CHECK(good.exit == 74);
    CHECK(contains(good.err, "error: cannot write "));
    CHECK(!contains(good.out, "diagram"));
    CHECK(contains(good.out, "1 valid"));
    CHECK(directory.sim({"check", "stale.edn", "--diagram", absent}).exit == 1);
  }
  CHECK(!directory.has("no"));
  const Result full = directory.sim({"check", "good.edn", "--diagram", "/dev/full"});
  CHECK(full.exit == 74);
  CHECK(contains(full.err, "cannot write /dev/full: "));
}

}  // namespace
}  // namespace diagram_test
