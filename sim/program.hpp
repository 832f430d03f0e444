#pragma once
// Defines how a program, the code that runs on a node, plugs into the simulator. A program is an
// ordinary class whose constructor takes Node& as its first argument. It is constructed anew at
// every start of the node, so only data on the node's disk survives a crash. It may declare any of
// these members:
//
//   // The message types it handles.
//   using Handles = sim::Handles<RequestVote, AppendEntries>;
//   // One handler per message type. Handlers may block.
//   Vote on(const RequestVote&, NodeId from);
//   // Called on a fiber after construction.
//   void start();
//   // The current state as a described struct, for traces and diagrams.
//   State state() const;
//   // Called before each handler. The returned guard is destroyed when the handler ends.
//   Guard enter_handler();
//
// Listing a message type without a handler is a compile error.
//
// An RPC request declares `using Reply = R;`. Its handler returns R, or std::optional<R> if it may
// choose not to reply. A handler that boxes its reply itself returns a Payload, or null.
//
// A program can be made of parts that handle their own messages; see Attachment in node.hpp.

#include <array>
#include <concepts>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>

#include "sim/core/node_id.hpp"
#include "sim/core/payload.hpp"
#include "sim/net/network.hpp"

namespace ordeal::sim {

class Node;

/// The list of message types that a program handles.
template <class... Messages>
struct Handles {};

/// An entry in a program's dispatch table: a message type and the function that invokes its
/// handler.
struct HandlerSpec {
  const PayloadType* type;
  void (*handle)(void* program, Node& node, const Payload& message, NodeId from, CallTag call);
};

/// A tag whose address identifies the type P. The address is only compared, never printed.
template <class P>
inline constexpr char program_type = 0;

/// The type-erased interface through which a Node runs its program.
class Program {
 public:
  virtual ~Program() = default;
  /// Returns the address of program_type<P> for the user's class P.
  virtual const char* type() const = 0;
  virtual void start() = 0;
  /// Returns a pointer to the instance of the user's class.
  virtual void* object() = 0;
  virtual std::span<const HandlerSpec> handlers() const = 0;
  /// Appends the text of the program's state() to `out`, if it has that method.
  virtual void add_state(std::string& out, NodeNames names) const = 0;
};

/// A factory that creates the program for each incarnation of a node. make() runs on a fiber of
/// that incarnation, so the program's constructor may read the disk and block.
class ProgramFactory {
 public:
  virtual ~ProgramFactory() = default;
  virtual std::unique_ptr<Program> make(Node& node) const = 0;
};

/// Sends a handler's reply to an RPC. Defined in node.cpp so that this header does not depend on
/// Node.
void send_reply(Node& node, NodeId to, Payload&& reply, CallTag call);

namespace program_detail {

template <class T>
struct Unwrapped {
  using type = T;
};
template <class T>
struct Unwrapped<std::optional<T>> {
  using type = T;
};

template <class P>
auto enter_handler(P& program) {
  if constexpr (requires { program.enter_handler(); }) {
    return program.enter_handler();
  } else {
    return nullptr;
  }
}

template <class P, class Message>
void handle(void* program, Node& node, const Payload& message, NodeId from, CallTag call) {
  auto& self = *static_cast<P*>(program);
  static_assert(
      requires { self.on(message.get<Message>(), from); },
      "Handles lists a message without a handler: write `Reply on(const Message&, "
      "sim::NodeId from)`");
  [[maybe_unused]] const auto guard = enter_handler(self);
  using Result = decltype(self.on(message.get<Message>(), from));
  if constexpr (std::is_void_v<Result>) {
    self.on(message.get<Message>(), from);
  } else if constexpr (std::is_same_v<Result, Payload>) {
    Payload reply = self.on(message.get<Message>(), from);
    if (reply && call.id != 0) send_reply(node, from, std::move(reply), call);
  } else {
    using Reply = typename Unwrapped<Result>::type;
    static_assert(std::is_same_v<Reply, typename Message::Reply>,
                  "a handler must return the Reply type that its message declares");
    std::optional<Reply> reply = self.on(message.get<Message>(), from);
    if (reply && call.id != 0) send_reply(node, from, Payload::of(std::move(*reply)), call);
  }
}

template <class P, class List>
struct TableOf;
template <class P, class... Messages>
struct TableOf<P, Handles<Messages...>> {
  static constexpr std::array<HandlerSpec, sizeof...(Messages)> kEntries{
      HandlerSpec{&payload_type<Messages>, &handle<P, Messages>}...};
};

template <class P>
concept HasHandles = requires {
  typename P::Handles;
};

template <class P>
class ProgramAdapter final : public Program {
 public:
  template <class... Args>
  explicit ProgramAdapter(Node& node, const Args&... args) : program_(node, args...) {}
  void start() override {
    if constexpr (requires { program_.start(); }) program_.start();
  }
  const char* type() const override { return &program_type<P>; }
  void* object() override { return &program_; }
  std::span<const HandlerSpec> handlers() const override {
    if constexpr (HasHandles<P>) return TableOf<P, typename P::Handles>::kEntries;
    return {};
  }
  void add_state(std::string& out, NodeNames names) const override {
    if constexpr (requires { program_.state(); }) add_to_text(out, program_.state(), names);
  }

 private:
  P program_;
};

template <class P, class... Args>
class FactoryOf final : public ProgramFactory {
 public:
  explicit FactoryOf(Args... args) : args_(std::move(args)...) {}
  std::unique_ptr<Program> make(Node& node) const override {
    return std::apply(
        [&](const Args&... args) { return std::make_unique<ProgramAdapter<P>>(node, args...); },
        args_);
  }

 private:
  std::tuple<Args...> args_;
};

}  // namespace program_detail

/// Returns a factory that constructs P(node, args...) at every start. The arguments are stored by
/// value. Example:
///   world.add_node("n1", sim::runs<Raft>(options));
template <class P, class... Args>
std::shared_ptr<const ProgramFactory> runs(Args... args) {
  return std::make_shared<program_detail::FactoryOf<P, Args...>>(std::move(args)...);
}

}  // namespace ordeal::sim
