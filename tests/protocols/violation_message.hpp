#pragma once

#include <string>

#include "protocols/api/property.hpp"
#include "sim/world.hpp"

namespace ordeal::tests {

// Returns a description of the simulation failure or of the first violated property, or an empty
// string if there is neither.
inline std::string violation_message_of(const sim::World& world,
                                        const protocols::Properties& properties) {
  if (world.failure()) return world.failure()->text();
  for (const protocols::Property& property : properties.all()) {
    if (property.is_violated())
      return property.name + ": " + property.first_violation().description;
  }
  return "";
}

}  // namespace ordeal::tests
