#include "tools/backends/servers/state_difference.hpp"

#include <doctest/doctest.h>

#include "tools/core/support/text.hpp"

namespace ordeal::tools {

TEST_CASE("a difference between twins has a kind that does not depend on the values") {
  const auto kind = [](const char* original, const char* twin) {
    return joined(difference_kinds(original, twin), ",");
  };
  CHECK(kind("ok 7", "fail busy") == "failure on the twin");
  CHECK(kind("fail busy", "ok") == "failure on the original");
  CHECK(kind("ok 7", "ok (nil)") == "missing on the twin");
  CHECK(kind("ok [1,2,2]", "ok [1,2]") == "missing on the twin");
  CHECK(kind(R"(ok {"a":null})", R"(ok {"a":"x"})") == "missing on the original in a");
  CHECK(kind("ok a b", "ok b a") == "different order");
  CHECK(kind("ok ttl=250", "ok ttl=-1") == "different number in ttl");
  CHECK(kind("ok 5", "ok 5.0") == "different text");
  CHECK(kind("ok []", "ok null") == "different text");
  CHECK(kind("ok name=shop f1=1 role=primary", "ok name=shp f1=1 role=replica") ==
        "different text in name,different text in role");
  CHECK(kind("ok [{id:1},{id:2}]", "ok [{id:1}]") == "missing on the twin in id");
  CHECK(kind("ok {a:1,b:2,c:3}", "ok {a:5,b:2}") ==
        "different number in a,missing on the twin in c");
  CHECK(kind(R"(ok {"user":{"id":1},"order":{"id":1}})",
             R"(ok {"user":{"id":2},"order":{"id":1}})") == "different number in user.id");
  CHECK(kind("ok {al:{a:1,b:1},bo:{a:1,b:1}}", "ok {al:{a:1,b:1},bo:{a:1,b:2}}") ==
        "different number in b");
  CHECK(kind(R"(ok {"sum":1,"2024-01-05":1})", R"(ok {"sum":1,"2024-01-05":2})") ==
        "different number in N");
  CHECK(kind("ok {a:1,b:2}", "ok null") == "missing on the twin");
}

TEST_CASE("the keys of a map are not a part of the kind of difference") {
  FieldHistory history;
  const auto kind = [&](const char* original, const char* twin) {
    history.add(original);
    return joined(difference_kinds(original, twin, history), ",");
  };
  CHECK(kind(R"(ok {"al":"a3"})", R"(ok {"al":"b3"})") == "different text in al");
  CHECK(kind(R"(ok {"al":"a3","bo":"7d"})", R"(ok {"al":"b3","bo":"7d"})") ==
        "different text in al");
  CHECK(kind(R"(ok {"al":"a3","bo":"7d","cy":"e"})", R"(ok {"al":"a3"})") == "missing on the twin");
  CHECK(kind(R"(ok {"n":"x","m":{"al":1,"bo":2}})", R"(ok {"n":"y","m":{"al":1,"bo":3}})") ==
        "different number in m,different text in n");
}

}  // namespace ordeal::tools
