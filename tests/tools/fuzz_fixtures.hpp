#pragma once

#include <string>

#include "tools/analysis/fuzz/fuzzer.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::tools {

/// Returns the base for `spec` as if the user had named only the protocol.
/// REQUIRES: `spec` outlives the result.
inline FuzzTemplate fuzz_template_for(const protocols::ProtocolSpec& spec,
                                      const std::string& variant = "none") {
  const std::string count = spec.name == "isolation" ? "1" : spec.name == "pbft" ? "4" : "3";
  const std::string text =
      "sim: 1\nnodes: {count: " + count + ", run: " + spec.name + ", variant: " + variant + "}\n";
  FuzzTemplate base{load_scenario_text("base.yaml", text, {spec}).scenario.value(), &spec};
  prepare_for_fuzzing(base, {});
  return base;
}

}  // namespace ordeal::tools
