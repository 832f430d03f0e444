#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "checkers/occurrence.hpp"
#include "checkers/sessions/session_table.hpp"
#include "checkers/sessions/sessions.hpp"
#include "checkers/verify/certificate.hpp"

namespace ordeal::checkers {

// A decider answers whether a table, in which every read has one source, satisfies a model.
// Promises: the operations of a violation show it by themselves, if they have happened.

struct SessionQuestion;

struct SessionAnswer {
  std::optional<Occurrence> violation = {};
  bool is_undecided = false;  // the steps ran out
  std::uint64_t steps = 0;    // taken beside one look at each node
  // If the model holds and options.keep_order asks for it, unless it would be too long.
  std::optional<Certificate> proof = {};
};

struct SessionQuestion {
  SessionModel model;
  std::string_view checker;
  std::string_view code;  // of a violation
  SessionAnswer (*decide)(const SessionTable& table, const SessionQuestion& question);
  bool is_hard = false;  // deciding takes much longer than one look at each operation
  CheckOptions options = {};
  bool is_told = true;  // false: nobody will read the reasons of a violation
};

SessionAnswer decide_guarantee(const SessionTable& table, const SessionQuestion& question);
SessionAnswer decide_causal(const SessionTable& table, const SessionQuestion& question);
SessionAnswer decide_causal_convergence(const SessionTable& table, const SessionQuestion& question);
// Decides pram and causal memory.
SessionAnswer decide_reader_orders(const SessionTable& table, const SessionQuestion& question);
SessionAnswer decide_sequential(const SessionTable& table, const SessionQuestion& question);

}  // namespace ordeal::checkers
