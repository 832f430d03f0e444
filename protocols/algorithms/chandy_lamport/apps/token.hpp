#pragma once
// Defines an example application that passes a single token around a ring. With two processes, it
// is the single-token example in Chandy and Lamport's paper: a process is in state s1 while it
// holds the token, and in s0 otherwise.

#include "protocols/algorithms/chandy_lamport/app.hpp"

namespace ordeal::protocols::chandy_lamport {

enum class Holding : std::uint8_t { s0, s1 };
BOOST_DESCRIBE_ENUM(Holding, s0, s1)

struct TokenState {
  Holding state = Holding::s0;
};
BOOST_DESCRIBE_STRUCT(TokenState, (), (state))

struct Token {};
BOOST_DESCRIBE_STRUCT(Token, (), ())

struct TokenRing {
  using State = TokenState;
  using Message = Token;
  static constexpr bool is_ring = true;

  static State initial(ProcessContext context) {
    return {context.self == 1 ? Holding::s1 : Holding::s0};
  }
  static void act(ProcessContext context, State& state, std::uint64_t, Outbox<Message>& outbox) {
    if (state.state == Holding::s0) return;
    state.state = Holding::s0;
    outbox.send(context.after(1), Token{});
  }
  static void on(ProcessContext, State& state, const Token&, ProcessId, Outbox<Message>&) {
    state.state = Holding::s1;
  }
  static std::int64_t amount(const State& state) { return state.state == Holding::s1 ? 1 : 0; }
  static std::int64_t amount(const Token&) { return 1; }
};

}  // namespace ordeal::protocols::chandy_lamport
