// Tests the evidence that a test has run although its runner does not list it.
// tests/runners has such cases with the real runners.
#include "tools/backends/servers/declared_tests.hpp"

#include <doctest/doctest.h>

#include "tools/backends/servers/test_sources.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

std::string tests_in(const std::string& file, const std::string& source, bool is_pytest = false) {
  return joined(declared_tests({{"/p/" + file, source}}, is_pytest).tests, ",",
                [](const TestPath& test) { return joined(test.suites, "/") + '/' + test.title; });
}

struct FakeProject {
  std::map<std::string, std::string> files;
  std::string summary = {};
  std::size_t sessions = 1;
  bool are_lists_shared = false;

  bool has_selected(const TestScope& scope) const {
    UsedFiles used{.pytest_sessions = sessions, .are_lists_shared = are_lists_shared};
    for (const auto& [path, text] : files) {
      for (int process = 0; process < int(sessions); ++process) used.on_file_read(path, process);
      if (is_pytest_list(path)) used.pytest_lists[path] = "/p";
    }
    const auto read_file = [this](const std::string& path) {
      return files.contains(path) ? std::optional(files.at(path)) : std::nullopt;
    };
    return TestSources(used, visible_lines(summary), read_file).has_selected(scope);
  }
};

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

TEST_CASE("a test of Python is declared in each class that runs it") {
  const std::string source =
      "class Mixin:\n  def test_a(self): pass\n"
      "class B(\n  Mixin,\n  unittest.TestCase,\n):\n"
      "  '''\n  def test_quoted(self):\n'''\n  # def test_comment(self):\n"
      "  if False:\n    def test_dead(self): pass\n  async def test_b(self): pass\n"
      "class C(B): pass\nclass TestD:\n  def test_d(self): pass\ndef test_e(): pass\n";
  CHECK(tests_in("test_a.py", source) == "B/test_a,B/test_b,C/test_a,C/test_b");
  CHECK(tests_in("test_a.py", source, true) ==
        "/test_e,B/test_a,B/test_b,C/test_a,C/test_b,TestD/test_d");
  CHECK(tests_in("a.py", "class A(A):\n  def test_a(self): pass").empty());
}

TEST_CASE("a test of Ruby is declared in each suite that includes it") {
  CHECK(tests_in("a.rb",
                 "module M\n  def test_a; end\nend\nmodule N\n  class B < Minitest::Test\n"
                 "    include M\n    test \"adds up\" do\n=begin\n    def test_c\n=end\n") ==
        "N/B/test_a,N/B/test_adds_up");
  CHECK(tests_in("a.rb",
                 "RSpec.shared_examples 'a list' do\n  it 'grows' do\n"
                 "RSpec.describe Cart, '#add' do\n  it_behaves_like 'a list'\n"
                 "  it \"adds #{n}\" do\n  it 'waits', if: false do\n  it('works') { }\n") ==
        "Cart/#add/works,Cart/#add/behaves like a list/grows");
  CHECK(tests_in("a.rb",
                 "module M\n  describe 'a' do\n    it 'b' do\n    end if no\n    it 'c'\n"
                 "    describe :d do\n      it 'e'\n    end unless yes\n") == "a/c");
  CHECK(tests_in("a.rb", "describe 'a' do\nend if x\nend if y\ndescribe 'b' do\n  it 'c'") ==
        "b/c");
  CHECK(tests_in("a.rb", "class Minitest::Test\nend\nclass A < Minitest::Test\n  def test_a\n") ==
        "A/test_a");
  CHECK(tests_in("a.rb",
                 "module M\nclass A < Minitest::Test\nend\nclass B < A\n  def test_b\nend\nend\n"
                 "class C < Minitest::Test\n  def test_c\n") == "M/B/test_b,C/test_c");
}

TEST_CASE("a declared test has the names that its runner prints") {
  const TestPath python{"/p/t/test_a.py", {"A"}, "test_b"}, script{"/p/a.js", {"A", "#b"}, "c"};
  for (const TestScope& scope : std::vector<TestScope>{{"t/test_a.py::A::test_b"},
                                                       {"test_b", "t.test_a.A"},
                                                       {"test_b", "__main__.A"},
                                                       {"", "test_a", true}})
    CHECK_MESSAGE(python.is_in(scope), scope.name);
  CHECK_FALSE(python.is_in({"test_b", "test_c.A"}));
  CHECK_FALSE(python.is_in({"t/test_a.py::A::test_b[1]"}));
  for (const TestScope& scope : std::vector<TestScope>{
           {"c", "A #b"}, {"A › #b › c"}, {"a.js > A > #b > c"}, {"A#b c"}, {"c", "A", true}})
    CHECK_MESSAGE(script.is_in(scope), scope.name);
  for (const TestScope& scope : std::vector<TestScope>{
           {"c", "A"}, {"c", kRootSuite}, {"b.js > A > #b > c"}, {"", "B", true}})
    CHECK_FALSE_MESSAGE(script.is_in(scope), scope.name);
  CHECK(TestPath{"/p/a.rb", {"A", "b"}, "adds"}.is_in({"A::b#test_0002_adds"}));
}

TEST_CASE("a declared test has run only if the runner counts all declared tests") {
  FakeProject project{{{"/p/a.js", "it('a', f); it('b', f)"}}};
  const auto has_run = [&](const std::string& summary) {
    project.summary = summary;
    return project.has_selected({"a"});
  };
  CHECK(has_run("  2 passing (1ms)"));
  CHECK(has_run("Tests:       3 passed, 3 total"));
  for (const char* summary : {"", "  1 passing (1ms)", "  3 passing (1ms)",
                              "Tests:  1 passed, 1 total", "PASS b.js\nTests:  2 passed, 2 total"})
    CHECK_FALSE_MESSAGE(has_run(summary), summary);
  CHECK(has_run("PASS unit ./a.js\nTests:  2 passed, 2 total"));
  CHECK(has_run("  1 passing (1ms)\n  1 passing (1ms)"));
  project.sessions = 2;  // Both have read the file, and may have run the same test.
  CHECK_FALSE(has_run("  1 passing (1ms)\n  1 passing (1ms)"));
  project.files["/p/b.js"] = "// it.only('c', f)\nlimit.only(1)";
  CHECK(has_run("  2 passing (1ms)"));
  project.files["/p/b.js"] = "it.only('c', f); it.only('d', f)";
  CHECK_FALSE(has_run("  2 passing (1ms)"));
}

TEST_CASE("generated tests and expected failures are noted") {
  const auto read = [](const char* file, const char* source) {
    return declared_tests({{file, source}}, false);
  };
  CHECK_FALSE(read("/a.js", "it('a', f); it.skip('b', f); /x/.test('c')").has_generator);
  CHECK(read("/a.js", "for (n of rows) { it(`a ${n}`, f) }").has_generator);
  CHECK(read("/a.rb", "class A\n  define_method(:test_a) { }").has_generator);
  CHECK(read("/a.py", "@pytest.mark.parametrize('n', ROWS)\ndef test_a(n): pass").has_generator);
  CHECK(read("/a.js", "test.failing('a', f); it.failing.each(rows)('b', f)").expected_failures ==
        std::vector<std::string>{"a", ""});
}

TEST_CASE("the cache of pytest lists the rows of a table") {
  const FakeProject project{{{"/p/.pytest_cache/v/cache/nodeids", R"(["t/a.py::test_a[1]"])"}},
                            "1 passed, 3 deselected in 0.1s"};
  CHECK(project.has_selected({"t/a.py::test_a[1]"}));
  CHECK(project.has_selected({"", "t/a.py", true}));
  CHECK_FALSE(project.has_selected({"t/a.py::test_a[2]"}));
  CHECK_FALSE(project.has_selected({"a.py::test_a[1]"}));
}

TEST_CASE("the cache of pytest counts only if the output accounts for all of it") {
  FakeProject project{{{"/p/.pytest_cache/v/cache/nodeids", R"(["a.py::a", "a.py::b"])"}}};
  const auto has_run = [&](const std::string& summary) {
    project.summary = summary;
    return project.has_selected({"a.py::a"});
  };
  CHECK(has_run("..  [100%]"));
  CHECK_FALSE(has_run("1 passed in 0.1s"));
  project.sessions = 2;
  CHECK(has_run("1 passed in 0.1s\n2 passed in 0.1s"));
  CHECK_FALSE(has_run("2 passed in 0.1s"));
  CHECK_FALSE(has_run("1 passed in 0.1s\n! out of time !\n1 passed in 0.1s"));
  project.are_lists_shared = true;
  CHECK_FALSE(has_run("1 passed in 0.1s\n2 passed in 0.1s"));
}

}  // namespace
}  // namespace ordeal::tools
