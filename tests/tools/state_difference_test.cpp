#include "tools/backends/servers/state_difference.hpp"

#include <doctest/doctest.h>

namespace ordeal::tools {

TEST_CASE("a difference between twins has a kind that does not depend on the values") {
  CHECK(difference_kind("ok 7", "fail busy") == "failure on the twin");
  CHECK(difference_kind("fail busy", "ok") == "failure on the original");
  CHECK(difference_kind("ok 7", "ok (nil)") == "missing on the twin");
  CHECK(difference_kind("ok [1,2,2]", "ok [1,2]") == "missing on the twin");
  CHECK(difference_kind(R"(ok {"a":null})", R"(ok {"a":"x"})") == "missing on the original");
  CHECK(difference_kind("ok a b", "ok b a") == "different order");
  CHECK(difference_kind("ok ttl=250", "ok ttl=-1") == "different number");
  CHECK(difference_kind("ok 5", "ok 5.0") == "different text");
  CHECK(difference_kind("ok []", "ok null") == "different text");
}

}  // namespace ordeal::tools
