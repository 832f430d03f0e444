#include "tools/core/scenario/site_source.hpp"

#include <doctest/doctest.h>

#include "tests/tools/temporary_project.hpp"

namespace ordeal::tools {
namespace {

// Returns `site` after an edit of db.c from `before` to `after`.
std::string site_after_edit(const std::string& site, const char* before, const char* after) {
  const containers_test::TemporaryProject project;
  project.write("src/db.c", before);
  FailurePattern pattern{.site = site, .source = source_of_site(site, project.folder())};
  REQUIRE(pattern.source.size() == count_locations(site));
  project.write("src/db.c", after);
  const bool has_warning = !follow_source(pattern, project.folder()).empty();
  CHECK(has_warning == pattern.site.ends_with(":0"));
  return pattern.site;
}

TEST_CASE("a site follows its code through insertions and formatting") {
  const char* code = "a(1);\nb(1, 'x');\n";
  CHECK(site_after_edit("db.c:2", code, "\n// b(1, 'x');\na(1);\n  b(1,'x');  // bug\n") ==
        "db.c:4");
  CHECK(site_after_edit("db.c:2", code, "b(\n  1,\n  \"x\",\n);\n") == "db.c:1");
  CHECK(site_after_edit("db.c:1 from db.c:2", code, "\nb(1, 'x');\n\na(1);\n") ==
        "db.c:4 from db.c:2");
  CHECK(site_after_edit(without_columns("db.c:1:7"), code, "\na(1);\n") == "db.c:2:*");
  CHECK(site_after_edit("db.c:1:7", code, "\na(1);\n") == "db.c:2:7");
  CHECK(site_after_edit("db.c:1", "f(5'000);\n", "\nf(5'000);  // don't\n") == "db.c:2");
  CHECK(site_after_edit("db.c:1 [a.b:7]", code, "\na(1);\n") == "db.c:2 [a.b:7]");
}

TEST_CASE("the source of a site is valid text without comments") {
  const containers_test::TemporaryProject project;
  project.write("db.py",
                "  half = total // 2  # rounds down\nfail('caf\xe9')\nfail('a #(')\nb = 1\n");
  CHECK(source_of_site("db.py:3", project.folder()) == std::vector<std::string>{"fail('a #(')"});
  CHECK(source_of_site("db.py:1", project.folder()) ==
        std::vector<std::string>{"half = total // 2"});
  CHECK(source_of_site("db.py:2", project.folder()).empty());
}

TEST_CASE("a site follows a wrapped statement, within the function that its pattern names") {
  CHECK(site_after_edit("db.c:1", "check(\n  a\n);\n", "check(\n  b\n);\ncheck(a);\n") == "db.c:4");
  const containers_test::TemporaryProject project;
  project.write("users/views.py", "def quote(x):\n  f(x)\ndef handle(x):\n  if g(x):\n    f(x)\n");
  project.write("orders/views.py", "def handle(x):\n  f(x)\n");
  FailurePattern pattern{
      .cause = "exit 1 in handle", .site = "users/views.py:2", .source = {"f(x)"}};
  CHECK(follow_source(pattern, project.folder()).empty());
  CHECK(pattern.site == "users/views.py:5");
}

TEST_CASE("a site follows its function into another file") {
  const containers_test::TemporaryProject project;
  const auto followed = [&] {
    FailurePattern pattern{.cause = "exit 1 in quote", .site = "shop.py:2", .source = {"f(x)"}};
    follow_source(pattern, project.folder());
    const std::string site = pattern.site;
    follow_source(pattern, project.folder());
    CHECK(pattern.site == site);
    return site;
  };
  project.write("app/tax.py", "import f\ndef quote(x):\n  f(x)\n");
  CHECK(followed() == "*tax.py:3");
  project.write("shop.py", "from app.tax import quote\n");
  CHECK(followed() == "*tax.py:3");
  project.write("syntax.py", "");
  CHECK(followed() == "app/tax.py:3");
  project.write("shop.py", "def quote(x):\n  fixed(x)\n");
  CHECK(followed() == "shop.py:0");
  FailurePattern vague{.cause = "exit 1 *", .site = "legacy.py:9", .source = {"f(x)"}};
  follow_source(vague, project.folder());
  CHECK(vague.site == "legacy.py:9");
}

TEST_CASE("a site does not move to similar code") {
  CHECK(site_after_edit("db.c:1", "x = 1;\nx = 10;\n", "x = 10;\n") == "db.c:0");
  const char* code = "if (a)\n  abort();\nif (b)\n  abort();\n";
  CHECK(site_after_edit("db.c:4", code, "if (b)\n  abort();\n") == "db.c:2");
  CHECK(site_after_edit("db.c:2", code, "if (b)\n  abort();\n") == "db.c:0");
  CHECK(site_after_edit("db.c:1", "f();\n", "f();\nf();\n") == "db.c:0");
}

}  // namespace
}  // namespace ordeal::tools
