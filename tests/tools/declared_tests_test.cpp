// Tests the reader of the tests that JavaScript files declare.
// tests/runners has such cases with the real runners.
#include "tools/backends/servers/declared_tests.hpp"

#include <doctest/doctest.h>

#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

std::string tests_in(const std::string& file, const std::string& source) {
  return joined(declared_tests({{"/p/" + file, source}}).tests, ",",
                [](const TestPath& test) { return joined(test.suites, "/") + '/' + test.title; });
}

TEST_CASE("a test of JavaScript is declared by constant titles") {
  CHECK(tests_in("a.js",
                 "describe('A', () => { it('b', f); describe(`C`, function () {\n"
                 "it(\n'd\\'s', () => { x(/[('\"]/, {a: {}}) }) }) }); dbTest('e', f)") ==
        "/e,A/b,A/C/d's");
  CHECK(tests_in("a.js", "for (k of ks) f(k)\nif (a) g(() => { return 1 })\nit('a', f)") == "/a");
  CHECK(tests_in("a.jsx", "it('a', () => {\nshow(<p>Don't</p>);\nreturn 1\n});\nit('a', f)") ==
        "/a,/a");
  for (const char* source :
       {"// it('a', f)", "/*\nit('a', f)\n*/", "x = `\nit('a', f)\n`", "if (no) { it('a', f) }",
        "if (no)\n  it('a', f)", "function unused() {\nit('a', f)\n}", "it.skip('a', f)",
        "it.each([1])('a %i', f)", "it(`a ${n}`, f)", "it('a' + n, f)", "it(TITLE, f)",
        "if(no)\nit('a', f)", "no &&\nit('a', f)", "if (no) {\nreturn\n}\nit('a', f)",
        "if (no) return;\nit('a', f)", "describe(name, () => { it('a', f) })",
        "rows.forEach((row) => { it('a', f) })"})
    CHECK_MESSAGE(tests_in("a.js", source).empty(), source);
}

TEST_CASE("a declared test has the names that its runner prints") {
  const TestPath script{"/p/a.js", {"A", "#b"}, "c"};
  for (const TestScope& scope : std::vector<TestScope>{
           {"c", "A #b"}, {"A › #b › c"}, {"a.js > A > #b > c"}, {"c", "A", true}})
    CHECK_MESSAGE(script.is_in(scope), scope.name);
  for (const TestScope& scope : std::vector<TestScope>{
           {"c", "A"}, {"c", kRootSuite}, {"b.js > A > #b > c"}, {"", "B", true}})
    CHECK_FALSE_MESSAGE(script.is_in(scope), scope.name);
}

TEST_CASE("expected failures are noted") {
  CHECK(declared_tests({{"/a.js", "test.failing('a', f); it.failing.each(rows)('b', f)"}})
            .expected_failures == std::vector<std::string>{"a", ""});
}

}  // namespace
}  // namespace ordeal::tools
