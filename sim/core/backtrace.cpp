#include "sim/core/backtrace.hpp"

#include <unwind.h>

namespace ordeal::sim {

Backtrace Backtrace::capture() {
  Backtrace stack;
  const auto add_frame = [](_Unwind_Context* context, void* argument) {
    auto& out = *static_cast<Backtrace*>(argument);
    int was_interrupted = 0;
    const std::uintptr_t address = _Unwind_GetIPInfo(context, &was_interrupted);
    if (was_interrupted != 0) out.size = 0;  // The frames so far belong to a signal handler.
    // A return address may already belong to the next source line.
    if (address != 0) out.addresses[out.size++] = was_interrupted != 0 ? address : address - 1;
    return out.size < kFramesMax ? _URC_NO_REASON : _URC_END_OF_STACK;
  };
  _Unwind_Backtrace(add_frame, &stack);
  return stack;
}

}  // namespace ordeal::sim
