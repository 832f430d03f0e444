#pragma once
// Defines an asymmetric partition: messages from one set of nodes to another are dropped, while
// messages in the opposite direction still arrive.

#include <string>
#include <utility>
#include <vector>

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

class OneWay final : public Fault {
 public:
  /// `from` and `to` are names of nodes or clients.
  /// REQUIRES: no name is in both lists.
  OneWay(std::vector<std::string> from, std::vector<std::string> to)
      : from_(std::move(from)), to_(std::move(to)) {}
  std::string kind() const override { return "one_way"; }
  FaultFields fields() const override;
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  std::vector<std::string> from_;
  std::vector<std::string> to_;
};

/// Returns the declaration of the fault kind `one_way`.
FaultSpec one_way_spec();

}  // namespace ordeal::sim
