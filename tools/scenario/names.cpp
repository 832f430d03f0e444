#include <algorithm>

#include "sim/core/qualified_name.hpp"
#include "tools/scenario/codes.hpp"
#include "tools/scenario/parsers.hpp"
#include "tools/scenario/values.hpp"

namespace ordeal::tools {
namespace {

std::string clients_text(const ParseContext& context) {
  const int count = context.scenario.clients.count;
  return count == 0   ? ""
         : count == 1 ? " and client c1"
                      : " and clients c1..c" + std::to_string(count);
}

std::string without_digits(const std::string& name) {
  std::string letters;
  for (const char c : name) {
    if (c < '0' || c > '9') letters += c;
  }
  return letters;
}

void report_no_such_node(ParseContext& context, const YamlLocation& location,
                         const std::string& name, bool allow_client,
                         const std::vector<std::string>& tokens) {
  std::vector<std::string> known = context.scenario.nodes;
  if (allow_client) {
    for (const std::string& client : context.client_names()) known.push_back(client);
  }
  known.insert(known.end(), tokens.begin(), tokens.end());
  Diagnostic& error = report_unknown(
      context.document, codes::kNoSuchNode, location, "there is no node", name, known,
      "this scenario has " + context.nodes_text() + (allow_client ? clients_text(context) : "") +
          (tokens.empty()           ? ""
           : tokens.back() == "all" ? "; or write any, minority or all"
                                    : "; or write any, minority, all, or a role such as " +
                                          (contains(tokens, "leader") ? "leader" : tokens.back())));
  // A name that differs only in its number (n6 for n1) is a miscount rather than a typo, and any
  // suggestion would be arbitrary.
  if (without_digits(error.suggestion) == without_digits(name)) error.suggestion.clear();
}

// Returns true if `name` is in `declared_names`, by itself or qualified with a component.
bool is_declared(const ParseContext& context, const std::vector<std::string>& declared_names,
                 const std::string& name) {
  if (contains(declared_names, name)) return true;
  const std::string plain(sim::unqualified(name));
  return context.spec != nullptr && context.spec->components && contains(declared_names, plain) &&
         contains(context.spec->components(context.scenario.settings),
                  name.substr(0, name.rfind('.')));
}

// Parses a name that must be in `declared_names`. Accepts any name if the protocol lists none.
std::optional<std::string> read_declared_name(ParseContext& context, const Value& value,
                                              std::string_view code, const std::string& subject,
                                              const std::vector<std::string>& declared_names) {
  const auto name = read_text(context.document, value, "the name of a " + subject);
  if (!name || context.spec == nullptr || declared_names.empty()) return name;
  if (is_declared(context, declared_names, *name)) return name;
  report_unknown(context.document, code, value.location, context.spec->name + " has no " + subject,
                 *name, declared_names, context.spec->name + " has: " + comma_list(declared_names));
  return std::nullopt;
}

}  // namespace

bool contains(const std::vector<std::string>& tokens, const std::string& token) {
  return std::find(tokens.begin(), tokens.end(), token) != tokens.end();
}

std::optional<std::string> read_message_type(ParseContext& context, const Value& value) {
  std::vector<std::string> types;
  if (context.spec != nullptr) types = context.spec->messages;
  if (!types.empty()) types.emplace_back("all");
  return read_declared_name(context, value, codes::kNoSuchMessage, "message", types);
}

std::optional<std::string> read_failpoint(ParseContext& context, const Value& value) {
  return read_declared_name(
      context, value, codes::kNoSuchFailpoint, "failpoint",
      context.spec == nullptr ? std::vector<std::string>{} : context.spec->failpoints);
}

std::vector<std::string> ParseContext::client_names() const {
  std::vector<std::string> names;
  for (int i = 1; i <= scenario.clients.count; ++i) names.push_back("c" + std::to_string(i));
  return names;
}

std::string ParseContext::nodes_text() const {
  const std::vector<std::string>& nodes = scenario.nodes;
  bool is_counted = nodes.size() > 2;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    is_counted = is_counted && nodes[i] == "n" + std::to_string(i + 1);
  }
  if (is_counted) return nodes.front() + ".." + nodes.back();
  if (nodes.size() > 8) return nodes.front() + ", " + nodes[1] + ", ... " + nodes.back();
  return comma_list(nodes);
}

const std::vector<std::string>& common_role_names() {
  static const std::vector<std::string> tokens = {
      "leader",  "follower", "candidate", "coordinator", "participant", "proposer", "acceptor",
      "learner", "primary",  "backup",    "replica",     "sequencer",   "head",     "tail"};
  return tokens;
}

std::optional<std::string> read_node_name(ParseContext& context, const Value& value,
                                          bool allow_client) {
  if (!require_scalar(context.document, value, "the name of a node")) return std::nullopt;
  const std::string& name = value.text;
  if (!context.nodes_are_known) return name;
  const bool is_node = contains(context.scenario.nodes, name);
  const bool is_client = allow_client && contains(context.client_names(), name);
  if (is_node || is_client) return name;
  report_no_such_node(context, value.location, name, allow_client, {});
  return std::nullopt;
}

std::optional<std::vector<std::string>> read_node_names(ParseContext& context, const Value& value,
                                                        const std::string& subject,
                                                        bool allow_client) {
  if (value.is_reported) return std::nullopt;
  if (!value.is_list() || value.items.empty()) {
    const bool is_nothing = value.is_list() || value.kind == Value::Kind::null;
    context.document.error(is_nothing ? codes::kNoValue : codes::kWrongShape, value.location,
                           is_nothing ? subject + " is empty" : subject + " is a list of nodes",
                           "for example [n1, n2]");
    return std::nullopt;
  }
  std::vector<std::string> names;
  bool is_valid = true;
  for (const Value& item : value.items) {
    if (const auto group = context.groups.find(item.text); group != context.groups.end()) {
      for (const std::string& member : group->second) {
        if (!contains(names, member)) names.push_back(member);
      }
      continue;
    }
    const std::optional<std::string> name = read_node_name(context, item, allow_client);
    if (!name) {
      is_valid = false;
    } else if (contains(names, *name)) {
      context.document.error(codes::kDuplicateItem, item.location,
                             *name + " appears twice in " + subject);
      is_valid = false;
    } else {
      names.push_back(*name);
    }
  }
  if (!is_valid) return std::nullopt;
  return names;
}

std::vector<std::string> roles_of(const ParseContext& context) {
  return context.spec != nullptr && context.spec->roles ? *context.spec->roles
                                                        : common_role_names();
}

std::optional<std::string> read_role(ParseContext& context, const Value& value) {
  const auto name = read_name(context.document, value, "a role");
  if (!name || context.spec == nullptr || !context.spec->roles) return name;
  const std::vector<std::string>& roles = *context.spec->roles;
  if (is_declared(context, roles, *name)) return name;
  report_unknown(context.document, codes::kNoSuchRole, value.location,
                 context.spec->name + " has no role", *name, roles,
                 roles.empty() ? "its nodes have no roles"
                               : context.spec->name + " has: " + comma_list(roles));
  return std::nullopt;
}

// Parses a target within a node group: "zk.leader", "zk.any", "zk.minority" or "zk.all".
static std::optional<sim::Target> read_group_target(ParseContext& context, const Value& value) {
  using Kind = sim::Target::Kind;
  const std::string group = value.text.substr(0, value.text.find('.'));
  std::map<std::string, sim::Target> targets = {{group + ".any", {Kind::any, "", group}},
                                                {group + ".minority", {Kind::minority, "", group}},
                                                {group + ".all", {Kind::all, "", group}}};
  for (const std::string& role : roles_of(context))
    targets[group + '.' + role] = {Kind::role, role, group};
  if (targets.contains(value.text)) return targets[value.text];
  std::vector<std::string> known;
  for (const auto& entry : targets) known.push_back(entry.first);
  report_unknown(context.document, codes::kNoSuchNode, value.location, "there is no target",
                 value.text, known, "targets in this group: " + comma_list(known));
  return std::nullopt;
}

std::optional<sim::Target> read_target(ParseContext& context, const Value& value) {
  using Kind = sim::Target::Kind;
  Document& document = context.document;
  if (value.is_map()) {
    const Fields fields(document, value, "a target", {"role", "node"});
    if (fields.reject_both("role", "node")) return std::nullopt;
    if (const Value* node = fields.find("node")) {
      const std::optional<std::string> name = read_node_name(context, *node, true);
      return name ? std::optional(sim::Target::of_node(*name)) : std::nullopt;
    }
    const Value* role = fields.require("role", "{role: leader}");
    if (role == nullptr) return std::nullopt;
    const std::optional<std::string> name = read_role(context, *role);
    return name ? std::optional(sim::Target::of_role(*name)) : std::nullopt;
  }
  if (!require_scalar(document, value, "a target")) return std::nullopt;
  const std::string& token = value.text;
  if (context.groups.contains(token.substr(0, token.find('.'))) &&
      !contains(context.scenario.nodes, token)) {
    return read_group_target(context, value);
  }
  if (token == "trigger_node") return sim::Target{Kind::trigger_node, ""};
  if (token == "any" || token == "minority" || token == "all") {
    const Kind kind = token == "any" ? Kind::any : token == "all" ? Kind::all : Kind::minority;
    if (kind == Kind::minority && context.nodes_are_known && context.scenario.nodes.size() < 3) {
      document.warning(codes::kNoMatchingNode, value.location,
                       "of " + std::to_string(context.scenario.nodes.size()) +
                           " nodes, a minority is empty: this fault will affect no node");
    }
    return sim::Target{kind, ""};
  }
  if (contains(context.scenario.nodes, token) || contains(context.client_names(), token)) {
    return sim::Target::of_node(token);
  }
  const std::vector<std::string> roles = roles_of(context);
  if (is_declared(context, roles, token)) return sim::Target::of_role(token);
  if (!context.nodes_are_known) return sim::Target::of_node(token);
  std::vector<std::string> tokens = {"any", "minority", "all"};
  tokens.insert(tokens.end(), roles.begin(), roles.end());
  report_no_such_node(context, value.location, token, true, tokens);
  return std::nullopt;
}

}  // namespace ordeal::tools
