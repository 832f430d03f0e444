#pragma once
// Describes the exception for which the C++ runtime has called std::terminate().

#include <exception>
#include <string>

#include "sim/core/fiber.hpp"

namespace ordeal::sim {

/// Returns the message of the failure. REQUIRES: std::current_exception() is not null.
inline std::string terminating_exception_text() {
  const std::string context = "thrown out of a destructor or another noexcept function";
  try {
    throw;
  } catch (const FiberKilled&) {
    return "a fiber was waiting inside a noexcept function or a destructor when its node "
           "crashed, so its stack could not be unwound";
  } catch (const std::exception& exception) {
    return exception.what() + (", " + context);
  } catch (...) {
    return context;
  }
}

}  // namespace ordeal::sim
