#include "tools/core/support/result.hpp"

#include <doctest/doctest.h>

#include <memory>

#include "tools/core/support/style.hpp"

namespace ordeal::tools {
namespace {

Result<std::unique_ptr<int>> boxed_if_positive(int number) {
  if (number <= 0) return Error{ExitCode::not_found, "not positive", "RUN001"};
  return std::make_unique<int>(number);
}

Status add_if_positive(int number, int& sum) {
  const std::unique_ptr<int> box = ORDEAL_TRY(boxed_if_positive(number));
  sum += *box;
  return {};
}

TEST_CASE("ORDEAL_TRY yields a value, or returns the error unchanged") {
  int sum = 0;
  CHECK(add_if_positive(2, sum).ok());
  const Status failed = add_if_positive(-1, sum);
  CHECK(sum == 2);
  REQUIRE(!failed.ok());
  CHECK(failed.error().exit == ExitCode::not_found);
  CHECK(failed.error().code == "RUN001");
}

TEST_CASE("only a usage error shows the synopsis, and an error without a message shows nothing") {
  CHECK(error_text(usage_error("CLI001", "no"), Style{}, "sim x") ==
        "error[CLI001]: no\n  usage: sim x\n");
  CHECK(error_text({ExitCode::output_lost, "no"}, Style{}, "sim x") == "error: no\n");
  CHECK(error_text({ExitCode::invalid_file}, Style{}, "sim x") == "");
}

}  // namespace
}  // namespace ordeal::tools
