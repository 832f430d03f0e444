#pragma once
// The `commands` workload draws from the user's own list of commands. It has no checker; it creates
// state for the recovery check, or drives a twin run. An operation is written as "command HSET h2 f
// 101".

#include <optional>
#include <string>
#include <vector>

#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

inline constexpr const char* kCommandsWorkload = "commands";

/// Returns the operation that sends `line` to the client as it is. `line` is stored as its key.
protocols::Operation user_command(std::string line);
bool is_user_command(const protocols::Operation& operation);
/// Returns true if `line` contains the key of the command `other`. The key is a guess: the first
/// run of letters, digits and underscores that has a digit, such as "h2" in "HSET h2 f 101".
bool mentions_key_of(const std::string& line, const std::string& other);

/// Returns `command` with N for each of its numbers, which the workload varies. The name of a
/// command or of a function keeps its digits, as in "sha256".
std::string shape_of_command(const std::string& command);
/// Returns the shape of the commands that a pattern of add_user_command() gives.
std::string shape_of_pattern(const std::string& pattern);
/// Returns the names of the placeholders of such a pattern, in order.
std::vector<std::string> placeholders_of(const std::string& pattern);
/// Returns the command of the pattern `to` with the numbers that `line` has for the placeholders of
/// `from`, or nullopt if `line` does not match `from`. REQUIRES: both have as many placeholders.
std::optional<std::string> rewrite_command(const std::string& line, const std::string& from,
                                           const std::string& to);

/// Adds a command to the workload's mix. Adding it again raises its share. It may contain:
///   {key}     a number from 1 to `keys`, the same throughout the command
///   {value}   a number that no other command gets
///   {client}  the client's number, from 1
///   {3..7}    a random integer in this range
/// `{{key}}` stands for `{key}`, and other braces than those around a name are left alone. Throws
/// std::invalid_argument, with the placeholder, if it is unknown or its range is empty.
void add_user_command(Workload& workload, const std::string& pattern);
/// Returns the added commands in alphabetical order, each as often as it was added.
std::vector<std::string> user_commands(const Workload& workload);

}  // namespace ordeal::tools
