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
}

TEST_CASE("each object of a response is a map or a record by its own history") {
  const auto kind_after = [](const std::vector<std::string>& responses, const char* twin) {
    FieldHistory history;
    for (const std::string& response : responses) history.add(response);
    return joined(difference_kinds(responses.back(), twin, history), ",");
  };
  CHECK(
      kind_after(
          {"ok {m:{},t:{a:1,b:1}}", "ok {m:{al:1},t:{a:1,b:1}}", "ok {m:{al:1,bo:1},t:{a:1,b:1}}"},
          "ok {m:{al:1,bo:2},t:{a:1,b:2}}") == "different number in m,different number in t.b");
  CHECK(kind_after({"ok {free:{},used:{}}", "ok {free:{al:1},used:{al:1}}",
                    "ok {free:{al:1,bo:1},used:{al:1,bo:1}}"},
                   "ok {free:{al:1,bo:1},used:{al:1,bo:2}}") == "different number in used");
  CHECK(kind_after({"ok {al:{n:1}}", "ok {bo:{n:1}}", "ok {cy:{n:1}}"}, "ok {cy:{n:2}}") ==
        "different number in n");
  CHECK(kind_after({"ok {al:null,x:null}", "ok {bo:{n:1},x:null}", "ok {cy:{n:1},x:null}"},
                   "ok {cy:{n:2},x:null}") == "different number in n");
  CHECK(kind_after({"ok {sum:1,tax:1,gift:1}", "ok {sum:1,tax:1,gift:1,off:1}", "ok {sum:1,tax:1}"},
                   "ok {sum:1,tax:2}") == "different number in tax");
}

}  // namespace ordeal::tools
