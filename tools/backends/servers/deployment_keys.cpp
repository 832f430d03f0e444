// Declares the keys of a group of unmodified servers, and of their client program.

#include "tools/backends/servers/deployment_parser.hpp"
#include "tools/core/scenario/value_types.hpp"

namespace ordeal::tools {
namespace {

// The arguments of a server's command, or other texts with placeholders.
ValueType arguments_type() {
  return types::named("arguments", [] { return types::list(types::scalar()); });
}

KeySpec variables_key() {
  return {"env", types::dictionary(types::scalar()), "the program's environment variables"};
}

}  // namespace

KeySet server_group_keys() {
  std::vector<std::string> signals;
  for (const auto& entry : stop_signals()) signals.push_back(entry.first);
  KeySet keys = {
      {"name", types::name(), "the name of the group", kRequiredKey},
      {"count", types::count(1, 100), "the number of nodes in the group"},
      {"command", arguments_type(), "the server's program and arguments", kRequiredKey},
      {"setup", arguments_type(), "a command that runs before the first start on an empty disk"},
      variables_key(),
      {"files", types::dictionary(types::scalar()), "the contents of files, by their path"},
      {"ready", types::single_key(server_condition_keys()),
       "the condition under which the server counts as started"},
      {"after", types::text(), "an earlier group that must be ready before this one starts"},
      {"roles",
       types::dictionary(types::single_key(server_condition_keys().only({"log", "command"}))),
       "the condition under which a node has each role"},
      {"failpoints", types::dictionary(types::text()), "the log pattern of each failpoint"},
      {"versions", types::dictionary(types::map(server_version_keys())),
       "other commands, for `restart_as`"},
      {"restart", types::duration(), "allows the server to exit, and restarts it after this delay"},
      {"stop_signal", types::choice(signals), "the signal of the fault `shutdown`"},
      {"packages", arguments_type(), "the Debian packages that the scenario needs"},
      {"recovery", types::map(server_recovery_keys()),
       "checks that replicas agree and survive a restart"}};
  keys.add_all(ScenarioKeys::placement());
  return keys;
}

KeySet server_condition_keys() {
  return {{"log", types::text(), "the node logs a line that matches this regular expression"},
          {"port", types::count(1, 65535), "the node listens on this port"},
          {"command", arguments_type(), "this command succeeds on the node"}};
}

KeySet server_version_keys() {
  return {{"command", arguments_type(), "the program and arguments of this version", kRequiredKey}};
}

KeySet server_recovery_keys() {
  return {{"state", arguments_type(), "a command that prints the server's state", kRequiredKey},
          {"after", types::duration(), "the time between the end of the run and the comparison"},
          {"within", types::duration(), "the time that the nodes get to converge and to recover"},
          {"hold_back", types::scalar(), "a node that is paused until `after` has passed"},
          {"restart", types::boolean(), "whether the check includes a clean restart"}};
}

KeySet client_program_keys() {
  return {{"command", arguments_type(), "for unmodified servers: the client program"},
          {"connect", types::one_or_list(types::scalar()),
           "for unmodified servers: the URLs for a built-in driver"},
          {"isolation", types::scalar(), "the isolation level of a built-in SQL driver"},
          variables_key()};
}

}  // namespace ordeal::tools
