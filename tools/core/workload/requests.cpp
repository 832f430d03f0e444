// The requests workload sends requests to a graph of services. The names in its mix are the request
// classes that the scenario declares.

#include "tools/core/workload/key_chooser.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

class Requests final : public Generator {
 public:
  Requests(const Workload& workload, std::size_t /*clients*/)
      : mix_(workload.mix), keys_(workload) {}
  protocols::Operation next(const RequestContext& context) override {
    protocols::Operation operation{protocols::Function::other,
                                   key_name(keys_.draw(context.machine))};
    int roll = mix_.size() > 1 ? static_cast<int>(context.machine.draw_below("function", 100)) : 0;
    for (const auto& [name, percent] : mix_) {
      operation.name = name;
      if ((roll -= percent) < 0) break;
    }
    return operation;
  }

 private:
  std::map<std::string, int> mix_;
  KeyChooser keys_;
};

}  // namespace

WorkloadSpec requests_workload() {
  return {.name = "requests",
          .about = "sends requests of the scenario's classes to a graph of services",
          .records = "the request classes",
          .functions = {protocols::Function::other},
          .numbers = {{"keys", 100, 1, 1'000'000, "the number of keys"}},
          .make = &make_generator<Requests>};
}

}  // namespace ordeal::tools
