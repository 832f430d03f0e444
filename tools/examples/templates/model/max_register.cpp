// A custom model: a register whose value only grows. The program has all commands of sim; try
//   ./max_register check grown.edn --model max-register
#include <algorithm>
#include <array>

#include "ordeal/ordeal.hpp"

namespace {

using namespace ordeal;

// The sequential specification. A write can only raise the value, and a read returns the largest
// value written so far.
struct MaxRegister {
  using State = std::int64_t;
  State initial() const { return 0; }
  bool step(State& greatest, const checkers::Operation& operation) const {
    if (operation.function == checkers::Function::read) {
      return !operation.is_ok() || operation.output == checkers::Value::integer(greatest);
    }
    if (!operation.input.is_integer()) return false;
    greatest = std::max(greatest, operation.input.as_integer());
    return true;
  }
};
constexpr std::array kFunctions = {checkers::Function::read, checkers::Function::write};

}  // namespace

int main(int argc, char** argv) {
  checkers::add_model(checkers::make_model_spec<MaxRegister>(
      "max-register", "a number that only grows", kFunctions));
  return tools::run_cli(argc, argv, protocols::registry());
}
