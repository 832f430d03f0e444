#include "tools/backends/record/running_keys.hpp"

#include <algorithm>
#include <csignal>
#include <cstring>

#include "sim/faults/fault_text.hpp"
#include "tools/backends/drivers/driver.hpp"
#include "tools/backends/record/passwords.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;

constexpr int kStopSignals[] = {SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGUSR1, SIGUSR2};
constexpr const char* kNodeExample = "{name: db, port: 6379}, or port: none if it is not local";

// A list of scalars, each of which `item` parses and prints.
template <class T>
Codec list_codec(std::vector<T>& items, Codec (*item)(T&), const char* example) {
  const auto read = [=, &items](const Input& in) {
    for (const Value& each :
         list_items(in.document, in.value, in.subject + " is a list that is not empty", example)) {
      item(items.emplace_back()).read(in.of_part(each));
    }
  };
  return as::list(item(defaults<T>())).with(read, [=, &items] {
    Strings texts;
    for (T& each : items) texts.push_back(item(each).print());
    return texts.empty() ? "" : sim::names_text(texts);
  });
}

Codec argument_codec(std::string& text) {
  const auto read = [&text](const Input& in) {
    if (!in.value.is_quoted || !in.value.text.empty()) as::text(text).read(in);
  };
  return {Form::scalar, read, [&text] { return yaml_quoted(text); }};
}

Codec timeout_codec(sim::Duration& timeout) { return as::duration(timeout, 1ms); }

Codec urls_codec(Strings& urls) {
  Codec codec = list_codec(urls, argument_codec, "for example [redis://a, redis://b]");
  codec.read = [&urls, read_list = codec.read](const Input& in) {
    in.value.is_list() ? read_list(in) : as::text(urls.emplace_back()).read(in);
    for (const std::string& url : urls) {
      if (find_driver(url) == nullptr) {
        Strings known;
        for (const DriverSpec& each : driver_table())
          known.push_back(std::string(each.schemes.front()) + "://");
        return in.error(codes::kBadChoice, "no driver for " + without_passwords(url),
                        "there are " + comma_list(known) + "; other systems need a client program");
      }
      if (find_driver(url) == find_driver(urls.front())) continue;
      return in.error(codes::kBadChoice, without_passwords("all stores must be of the same kind: " +
                                                           urls.front() + " and " + url));
    }
  };
  return codec;
}

Codec port_codec(int& port) {
  const auto read = [&port](const Input& in) {
    if (in.value.text != "none") as::count(port, 1, 65535).read(in);
  };
  return as::any_of({as::count({}, 1, 65535), as::choice({}, {"none"})}).with(read, [&port] {
    return port == 0 ? "none" : std::to_string(port);
  });
}

Codec signal_codec(int& signal) {
  const auto name_of = [](int number) { return std::string("SIG") + ::sigabbrev_np(number); };
  Strings names;
  for (const int each : kStopSignals) names.push_back(name_of(each));
  const auto read = [=, &signal](const Input& in) {
    if (!read_choice(in.document, in.value, in.subject, names)) return;
    signal = kStopSignals[std::ranges::find(names, in.value.text) - names.begin()];
  };
  return as::choice({}, names).with(read, [=, &signal] { return signal ? name_of(signal) : ""; });
}

KeySet fault_command_keys(FaultCommands& commands) {
  return {key("inject", as::quoted(as::text(commands.inject)),
              "a shell command that replaces the built-in fault"),
          key("heal", as::quoted(as::text(commands.heal)),
              "a shell command that ends the fault; it replaces the built-in restart")};
}

}  // namespace

KeySet running_node_keys(RunningNode& node) {
  KeySet keys = {
      key("name", as::name(node.name), "the name of the node").required(kNodeExample),
      key("port", port_codec(node.port), "the TCP port at which it listens on this machine")
          .required(kNodeExample),
      key("proxy", as::count(node.proxy, 1, 65535),
          "a port that is forwarded to `port`, except while the node is isolated")
          .printed_if(node.proxy != 0),
      key("stop_signal", signal_codec(node.stop_signal), "the signal of the fault `shutdown`")
          .by_default("SIGTERM, and SIGINT for PostgreSQL")};
  for (const std::string kind : kRealFaultKinds) {
    FaultCommands& commands = node.commands[kind];
    keys.add(key(kind, as::map(commands, fault_command_keys), "commands for the fault " + kind)
                 .printed_if(!commands.inject.empty() || !commands.heal.empty()));
  }
  return keys;
}

KeySet running_client_keys(Clients& clients, RunningSystem& system) {
  return {client_timeout_key(clients).printed_if(system.timeouts.empty()),
          key("timeouts", list_codec(system.timeouts, timeout_codec, "for example [1s, 10s]"),
              "for running systems: timeouts that are assigned to the clients in turn"),
          key("command", list_codec(system.command, argument_codec, "for example [./client]")),
          key("connect", urls_codec(system.urls)),
          key("isolation", as::text(system.isolation)),
          key("max_retries", as::count(system.max_retries, 0, 1'000),
              "for running systems: how often an indeterminate operation is sent again"),
          key("min_operations", as::count(system.min_operations, 0),
              "for running systems: the workload continues until it has this many operations"),
          key("settle", as::duration(system.settle, 1ms),
              "for running systems: how long the final reads wait for late data")
              .by_default("15s")};
}

}  // namespace ordeal::tools
