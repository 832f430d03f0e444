// Tests that the headers of the search and of the verifiers can be included in one file, in either
// order.

#include <doctest/doctest.h>

#include "checkers/linearizability/search.hpp"
#include "checkers/registry/certify.hpp"
#include "checkers/verify/verify_isolation.hpp"
#include "checkers/verify/verify_sessions.hpp"

namespace ordeal::checkers::testing::headers_together_test {

TEST_CASE("the search and the verifiers use the same sentinel for no operation") {
  CHECK(kNoOperationId == kNoWriter);
}

}  // namespace ordeal::checkers::testing::headers_together_test
