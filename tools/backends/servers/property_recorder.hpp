#pragma once
// Lets the parts of a deployment's checks declare and evaluate properties.

#include "protocols/api/property.hpp"

namespace ordeal::tools {

class PropertyRecorder : public protocols::Properties {
 public:
  using Properties::declare;
  using Properties::held;
  using Properties::violated;
};

}  // namespace ordeal::tools
