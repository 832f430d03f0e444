#pragma once
// Defines the names by which scripts and faults refer to the events of a protocol. The names of
// messages follow from their types:
//
//   spec.vocabulary.messages = messages_of<Server, key_value::Store>();
//   spec.vocabulary.conditional_names = {{messages_of<Ping>(), "detector", "swim"}};

#include <boost/mp11/list.hpp>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/setting_spec.hpp"
#include "sim/core/described.hpp"
#include "sim/program.hpp"

namespace ordeal::protocols {

/// Message types or failpoints that occur only under a condition.
struct ConditionalNames {
  std::vector<std::string> names;
  /// The enabling setting, e.g. "pre_vote", or one of the constants below.
  std::string setting;
  std::string value = {};  ///< The enabling value, e.g. "on"; empty means any non-default value.
};
/// ConditionalNames::setting for names that occur only after an admin command.
inline constexpr const char* kNeedsAnyCommand = "";
/// ConditionalNames::setting for names that occur only after damage to a file.
inline constexpr const char* kNeedsDamage = "damaged file";
/// ConditionalNames::setting for names that occur only with hundreds of client processes.
inline constexpr const char* kNeedsManyClients = "many clients";

/// The names that a scenario may use in scripts and faults.
///
/// Random faults, `sim fuzz` and the shrinker select messages, failpoints and roles by index, so a
/// change to the order or the length of these lists changes the run that a seed produces.
struct Vocabulary {
  /// The message types and failpoints (see Node::reached()). If a list is empty, any name is
  /// accepted.
  std::vector<std::string> messages;
  std::vector<std::string> failpoints;
  /// Message types and failpoints that random fault generators use as triggers only when they can
  /// occur.
  std::vector<ConditionalNames> conditional_names;
  /// The roles that nodes take (see Node::take_role()). If unset, any name is accepted.
  std::optional<std::vector<std::string>> roles;
  /// The name of the number that accompanies a role, e.g. "term". Empty if the number is of no
  /// interest to users.
  std::string role_number;
  /// Returns the names of the components (see sim::Node::component()) that exist with these
  /// settings, by which a scenario may qualify messages, failpoints and roles. Null if there are
  /// none.
  std::function<std::vector<std::string>(const Settings&)> components;

  /// Appends those of `names` that are not yet in `messages`.
  void add_messages(const std::vector<std::string>& names);
};

namespace vocabulary_detail {

struct MessageName {
  std::string_view name;
  std::string_view reply = {};  // Empty for a one-way message.
};
// Returns the name of the message type T. It is empty if T is a program or a state machine.
template <class T>
constexpr MessageName message_name() {
  if constexpr (requires { requires sim::Described<T> && sim::Described<typename T::Reply>; }) {
    return {sim::type_name<T>(), sim::type_name<typename T::Reply>()};
  } else if constexpr (sim::Described<T>) {
    return {sim::type_name<T>()};
  } else {
    return {};
  }
}

// Returns the names of `messages` and of their replies. A reply that is one of `placed` does not
// follow its request: it has its own position in `messages`, or else comes last.
std::vector<std::string> with_replies(std::initializer_list<MessageName> messages,
                                      std::initializer_list<std::string_view> placed);

template <sim::Described... M>
std::vector<std::string> with_replies(sim::Handles<M...>,
                                      std::initializer_list<std::string_view> placed) {
  return with_replies({message_name<M>()...}, placed);
}
template <class... M>
std::vector<std::string> with_replies_last(sim::Handles<M...> handles) {
  return with_replies(handles, {message_name<M>().reply...});
}

template <class T>
auto handled_by() {
  if constexpr (requires { typename T::Handles; }) {
    return typename T::Handles{};
  } else if constexpr (requires { typename T::Queries; }) {
    return boost::mp11::mp_append<typename T::Commands, typename T::Queries>{};
  } else if constexpr (requires { typename T::Commands; }) {
    return typename T::Commands{};
  } else {
    return sim::Handles<T>{};
  }
}
template <class... T>
using HandledBy = boost::mp11::mp_append<sim::Handles<>, decltype(handled_by<T>())...>;

}  // namespace vocabulary_detail

/// Returns the names of messages and of their replies, each once and in the order given. A reply
/// follows its request, or the last of consecutive requests that share it, unless it is a T itself.
/// A list that fixes an order should end with the programs, so that it misses none of their
/// messages. Each T is one of:
/// - a program, which stands for its `Handles`;
/// - a replicated state machine, which stands for its `Commands` and `Queries`;
/// - a message type, such as one that rsm::Replica::serve() or an Inbox receives.
template <class... T>
std::vector<std::string> messages_of() {
  return vocabulary_detail::with_replies(vocabulary_detail::HandledBy<T...>{},
                                         {vocabulary_detail::message_name<T>().name...});
}

/// Like messages_of(), but all replies follow all requests. The seeds of projects that began with
/// this order depend on it.
template <class Program>
std::vector<std::string> handled_messages() {
  return vocabulary_detail::with_replies_last(vocabulary_detail::HandledBy<Program>{});
}

/// Returns the names of exactly these message types, without their replies.
template <sim::Described... M>
std::vector<std::string> type_names() {
  const std::initializer_list<std::string_view> names = {
      vocabulary_detail::message_name<M>().name...};
  return {names.begin(), names.end()};
}

}  // namespace ordeal::protocols
