#include "tools/backends/record/passwords.hpp"

#include <doctest/doctest.h>

namespace ordeal::tools {
namespace {

TEST_CASE("a quoted password is redacted to the end of its word") {
  CHECK(without_passwords("PASSWORD='$ecret' x") == "PASSWORD='REDACTED' x");
  CHECK(without_passwords(R"(PASSWORD="$name" x)") == R"(PASSWORD="$name" x)");
  CHECK(without_passwords(R"(PASSWORD="ab\"cd" x)") == R"(PASSWORD="REDACTED" x)");
  CHECK(without_passwords(R"(PASSWORD='ab'\''cd' x)") == "PASSWORD='REDACTED' x");
  CHECK(without_passwords(R"("PASSWORD=\"a b\"")") == R"("PASSWORD=\"REDACTED\"")");
}

TEST_CASE("redaction keeps the quotes of the enclosing string") {
  const std::string empty = R"({inject: "x password=", heal: "y"})";
  CHECK(without_passwords(empty) == empty);
}

}  // namespace
}  // namespace ordeal::tools
