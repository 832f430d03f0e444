// Tests the decoding of responses from external programs, for every workload.

#include <doctest/doctest.h>

#include <string>

#include "tools/backends/maelstrom/requests.hpp"
#include "tools/backends/maelstrom/response_field.hpp"

namespace ordeal::tools::exec_responses {
namespace {

using protocols::Function;

// Returns the problem with `response`, or "ok" if it is well formed.
std::string problem_of(const char* workload, Function function, const char* response) {
  protocols::Operation operation{function, "x", 5};
  if (function == Function::transaction) operation.parts = {{protocols::MicroFunction::read, "x"}};
  protocols::Outcome outcome;
  ExecWorkload::Offsets next;
  try {
    find_exec_workload(workload)->read(operation, Json::parse(response), outcome, next);
  } catch (const UnexpectedResponse& error) {
    return error.what();
  }
  return "ok";
}

TEST_CASE("a malformed response is described by its field and the value that arrived") {
  const struct {
    const char* workload;
    Function function;
    const char* response;
    std::string problem;
  } cases[] = {
      {"register", Function::read, R"({"value": null})", "ok"},
      {"register", Function::read, R"({"value": "7"})", R"(with a string in the field "value")"},
      {"counter", Function::read, R"({"value": 2.0})", "ok"},
      {"counter", Function::read, R"({"value": 2.5})", R"(with a fraction in the field "value")"},
      {"counter", Function::read, R"({"value": null})", R"(with null in the field "value")"},
      {"counter", Function::read, R"({"value": 1e30})",
       R"(with a number that is too large in the field "value")"},
      {"set", Function::read, R"({"value": {}})", R"(with an object in the field "value")"},
      {"broadcast", Function::read, R"({"messages": null})", "ok"},
      {"broadcast", Function::read, R"({"messages": [1, [2]]})",
       R"(with a list inside the field "messages")"},
      {"unique-ids", Function::generate, "{}", R"(without the field "id")"},
      {"echo", Function::other, R"({"echo": "x"})",
       R"(with a different string in the field "echo")"},
      {"list-append", Function::transaction, R"({"txn": [["r", 0, [1]]]})", "ok"},
      {"list-append", Function::transaction, R"({"txn": []})",
       R"(with a list of the wrong length in the field "txn")"},
      {"rw-register", Function::transaction, R"({"txn": [["r", 0, "1"]]})",
       R"(with a string inside the field "txn")"},
      {"log", Function::send, "{}", R"(without the field "offset")"},
      {"log", Function::poll, R"({"msgs": {"0": [[0, 1]]}})", "ok"},
      {"log", Function::poll, R"({"msgs": []})", R"(with a list in the field "msgs")"},
      {"log", Function::poll, R"({"msgs": {"0": [[0]]}})",
       R"(with a list of the wrong length inside the field "msgs")"},
      {"lock", Function::acquire, "{}", "ok"},
      {"lock", Function::acquire, R"({"token": true})", R"(with a boolean in the field "token")"},
  };
  for (const auto& each : cases) {
    CAPTURE(std::string(each.response));
    CHECK(problem_of(each.workload, each.function, each.response) == each.problem);
  }
}

TEST_CASE("text values and committed offsets are validated too") {
  CHECK(any_value_of(Json::parse(R"({"value": "a"})")) == protocols::Value(std::string("a")));
  CHECK_THROWS_AS(any_value_of(Json::parse(R"({"value": [{}]})")), UnexpectedResponse);
  ExecWorkload::Offsets next;
  CHECK_THROWS_AS(read_committed({Function::poll, "x"}, Json::parse(R"({"offsets": 3})"), next),
                  UnexpectedResponse);
}

}  // namespace
}  // namespace ordeal::tools::exec_responses
