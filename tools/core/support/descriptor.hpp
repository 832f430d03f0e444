#pragma once
// Makes the owning file descriptor of the tracer available to the tools.

#include "sim/process/descriptor.hpp"

namespace ordeal::tools {

using sim::process::Descriptor;

}  // namespace ordeal::tools
