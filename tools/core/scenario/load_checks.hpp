#pragma once
// Declares and describes the checks on service under load: `goodput`, `latency`,
// `amplification` and `recovery`. They are defined in docs/reference/load.md.

#include <string>
#include <string_view>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

class KeySet;
struct Input;

/// Returns true if `code` is the violation code of a load check.
bool is_load_code(std::string_view code);

/// Returns true if `scenario` has a load check.
bool has_load_check(const Scenario& scenario);
/// Returns true if `scenario` has open-loop arrivals or a load check.
bool measures_load(const Scenario& scenario);

/// Returns the options of `check`. REQUIRES: it is a load check, as for read_load_check().
KeySet load_check_keys(Check& check);
/// Parses the options of `check`, and adds a copy of it for each limit to the scenario.
void read_load_check(const Input& in, Check& check);

/// Formats the required goodput: "90%" or "180/s".
std::string goodput_target_text(const GoodputTarget& target);

/// Describes the requests that `limit` selects: " of purchase from 30s to 40s", or "" for all.
std::string load_scope_text(const LoadCheck& limit);
/// Describes the messages that `amplification` counts: "Call to db1 and db2".
std::string amplified_messages_text(const AmplificationCheck& limit);

}  // namespace ordeal::tools
