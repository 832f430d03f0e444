#pragma once
// Implements `sim check -` and `sim check --follow FILE`; see docs/design/streaming.md.

#include "tools/commands/check/check_files.hpp"

namespace ordeal::tools {

/// Checks the history that `descriptor` delivers, as its operations arrive, and returns early at a
/// violation. Prints a violation that later lines may still withdraw to `env.err`.
///
/// If the history cannot be checked as a stream, it is read again and checked as a file. With
/// `request.follows`, it is reported as unreadable instead, and the check also ends at a signal or
/// after `request.time`.
/// REQUIRES: flag_against_streaming() accepts `request`.
CheckedFile check_stream(const CheckInput& input, const CheckRequest& request, int descriptor,
                         Environment& env);

}  // namespace ordeal::tools
