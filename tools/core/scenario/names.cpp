#include <algorithm>

#include "sim/core/hash.hpp"
#include "sim/core/qualified_name.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

std::string clients_text(const ParseContext& context) {
  const int count = context.scenario.clients.count;
  return count == 0   ? ""
         : count == 1 ? " and client c1"
                      : " and clients c1..c" + std::to_string(count);
}

Diagnostic& report_no_such_node(ParseContext& context, const YamlLocation& location,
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
  if (strip_digits(error.suggestion) == strip_digits(name)) error.suggestion.clear();
  return error;
}

std::vector<std::string> components_of(const ParseContext& context) {
  if (context.spec == nullptr || !context.spec->vocabulary.components) return {};
  return names_in_every_run(context.scenario, context.spec->vocabulary.components);
}

// Returns the end of the help for an unknown `name`, which lists the components if it is qualified.
std::string components_help(const ParseContext& context, const std::string& name) {
  if (!name.contains('.') || context.spec == nullptr) return "";
  const std::vector<std::string> components = components_of(context);
  return components.empty() ? "" : "; its components: " + comma_list(components);
}

// Returns true if `name` is in `declared_names`, by itself or qualified with a component.
bool is_declared(const ParseContext& context, const std::vector<std::string>& declared_names,
                 const std::string& name) {
  if (contains(declared_names, name)) return true;
  const std::string plain(sim::unqualified(name));
  return contains(declared_names, plain) &&
         contains(components_of(context), name.substr(0, name.rfind('.')));
}

// Returns the name that a regression uses in place of the unknown one in `value`.
std::string replace_unknown(ParseContext& context, const Value& value, const std::string& subject,
                            std::vector<std::string> known) {
  constexpr std::uint64_t kRenamingsMax = 1'000'000;
  const auto [entry, is_new] = context.renamed.try_emplace(value.text, value.text);
  if (!is_new) return entry->second;
  context.document.warning(
      codes::kOutdatedName, value.location,
      context.spec->name + " has no " + subject + " \"" + value.text + '"',
      "if it was renamed, rename it here; until then the search tries each " + subject);
  std::erase(known, "all");
  if (known.empty()) return entry->second;
  if (context.renaming)
    entry->second =
        known[sim::fold(sim::mix(*context.renaming), context.renamed.size()) % known.size()];
  context.scenario.renamings =
      std::min(context.scenario.renamings * std::max<std::size_t>(known.size(), 2), kRenamingsMax);
  return entry->second;
}

// Parses a name that must be in `declared_names`. Accepts any name if the protocol lists none.
std::optional<std::string> read_declared_name(ParseContext& context, const Value& value,
                                              std::string_view code, const std::string& subject,
                                              const std::vector<std::string>& declared_names) {
  const auto name = read_text(context.document, value, "the name of a " + subject);
  if (!name || context.spec == nullptr || declared_names.empty()) return name;
  if (is_declared(context, declared_names, *name)) return name;
  if (context.accepts_unknown_names)
    return replace_unknown(context, value, subject, declared_names);
  report_unknown(
      context.document, code, value.location, context.spec->name + " has no " + subject, *name,
      declared_names,
      context.spec->name + " has: " + comma_list(declared_names) + components_help(context, *name));
  return std::nullopt;
}

}  // namespace

bool contains(const std::vector<std::string>& tokens, const std::string& token) {
  return std::find(tokens.begin(), tokens.end(), token) != tokens.end();
}

std::optional<std::string> read_message_type(ParseContext& context, const Value& value) {
  std::vector<std::string> types;
  if (context.spec != nullptr) types = context.spec->vocabulary.messages;
  if (!types.empty()) types.emplace_back("all");
  // Scenarios of version 0.2 may name these messages, possibly after a component and a dot.
  constexpr const char* kRenamed[][3] = {
      // A message of the same protocol; the old and new name.
      {"TimeoutNow", "RequestVoteByOrder", "RequestTransferVote"},
      {"FollowerInfo", "Answer", "Response"},
      {"FollowerInfo", "Place", "ForwardReply"}};
  const std::size_t start = value.text.rfind('.') + 1;
  for (const auto& [sibling, old_name, new_name] : kRenamed) {
    const bool is_old_name = value.text.substr(start) == old_name && contains(types, sibling);
    if (!is_old_name || contains(types, old_name)) continue;
    const std::string renamed = value.text.substr(0, start) + new_name;
    if (is_declared(context, types, renamed)) return renamed;
  }
  return read_declared_name(context, value, codes::kNoSuchMessage, "message", types);
}

std::optional<std::string> read_failpoint(ParseContext& context, const Value& value) {
  return read_declared_name(
      context, value, codes::kNoSuchFailpoint, "failpoint",
      context.spec == nullptr ? std::vector<std::string>{} : context.spec->vocabulary.failpoints);
}

std::vector<std::string> ParseContext::client_names() const {
  return tools::client_names(scenario);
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

YamlLocation location_of_name(const Value& value, const std::string& name) {
  const auto item = std::ranges::find(value.items, name, &Value::text);
  return value.is_list() && item != value.items.end() ? item->location : value.location;
}

std::optional<std::vector<std::string>> read_node_names(ParseContext& context, const Value& value,
                                                        const std::string& subject,
                                                        bool allow_client) {
  if (value.is_reported) return std::nullopt;
  if (value.is_map()) return read_domain_machines(context, value, allow_client);
  const bool is_empty = !value.is_scalar() && value.items.empty();
  const auto items = list_items(context.document, value,
                                subject + (is_empty ? " is empty" : " is a list of nodes"),
                                "for example [n1, n2]");
  std::vector<std::string> names;
  bool is_valid = !items.empty();
  for (const Value& item : items) {
    if (item.is_map() || context.groups.contains(item.text)) {
      const auto members = item.is_map() ? read_domain_machines(context, item, allow_client)
                                         : std::optional(context.groups.at(item.text));
      is_valid = is_valid && members.has_value();
      for (const std::string& member : members.value_or(std::vector<std::string>{})) {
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
  return context.spec != nullptr && context.spec->vocabulary.roles ? *context.spec->vocabulary.roles
                                                                   : common_role_names();
}

std::optional<std::string> read_role(ParseContext& context, const Value& value) {
  const auto name = read_name(context.document, value, "a role");
  if (!name || context.spec == nullptr || !context.spec->vocabulary.roles) return name;
  const std::vector<std::string>& roles = *context.spec->vocabulary.roles;
  if (is_declared(context, roles, *name)) return name;
  if (context.accepts_unknown_names) return replace_unknown(context, value, "role", roles);
  report_unknown(context.document, codes::kNoSuchRole, value.location,
                 context.spec->name + " has no role", *name, roles,
                 roles.empty() ? "its nodes have no roles"
                               : context.spec->name + " has: " + comma_list(roles) +
                                     components_help(context, *name));
  return std::nullopt;
}

// Warns if none of `groups` is large enough to have a minority.
static void warn_if_no_minority(ParseContext& context, const Value& value,
                                const std::map<std::string, std::vector<std::string>>& groups) {
  std::size_t largest = groups.empty() ? context.scenario.nodes.size() : 0;
  for (const auto& group : groups) largest = std::max(largest, group.second.size());
  if (!context.nodes_are_known || largest >= 3) return;
  context.document.warning(codes::kNoMatchingNode, value.location,
                           "of " + std::to_string(largest) +
                               " nodes, a minority is empty: this fault will affect no node",
                           groups.size() > 1 ? "a minority is taken from each node group" : "");
}

// Parses a target within a node group: "zk.leader", "zk.any", "zk.minority", "zk.all" or, with
// a component, "zk.shard2.leader".
static std::optional<sim::Target> read_group_target(ParseContext& context, const Value& value) {
  using Kind = sim::Target::Kind;
  const std::string group = value.text.substr(0, value.text.find('.'));
  std::map<std::string, sim::Target> targets = {{group + ".any", {Kind::any, "", group}},
                                                {group + ".minority", {Kind::minority, "", group}},
                                                {group + ".all", {Kind::all, "", group}}};
  for (const std::string& role : roles_of(context))
    targets[group + '.' + role] = {Kind::role, role, group};
  if (targets.contains(value.text)) {
    if (targets[value.text].kind == Kind::minority) {
      warn_if_no_minority(context, value, {{group, context.groups.at(group)}});
    }
    return targets[value.text];
  }
  const std::string role = value.text.substr(std::min(group.size() + 1, value.text.size()));
  if (is_declared(context, roles_of(context), role)) return sim::Target{Kind::role, role, group};
  if (is_declared(context, roles_of(context), value.text)) return sim::Target::of_role(value.text);
  std::vector<std::string> known;
  for (const auto& entry : targets) known.push_back(entry.first);
  report_unknown(
      context.document, codes::kNoSuchNode, value.location, "there is no target", value.text, known,
      "targets in this group: " + comma_list(known) + components_help(context, value.text));
  return std::nullopt;
}

KeySet target_keys() {
  KeySet keys = {key("role", Form::name, "the node that has this role"),
                 key("node", Form::text, "a node or client")};
  keys.add_all(domain_keys());
  return keys;
}

std::optional<sim::Target> read_target(ParseContext& context, const Value& value) {
  using Kind = sim::Target::Kind;
  Document& document = context.document;
  if (value.is_map()) {
    const KeySet known = target_keys();
    const Fields fields(document, value, "a target", known);
    const std::vector<const Key*> keys = value.keys_among(known.names());
    if (keys.size() > 1 && fields.reject_both(keys[0]->text, keys[1]->text)) return std::nullopt;
    for (const DomainSpec& domain : kDomainSpecs) {
      if (const Value* name = fields.find(domain.key))
        return read_domain_target(context, *name, domain);
    }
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
    if (kind == Kind::minority) warn_if_no_minority(context, value, context.groups);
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
  report_no_such_node(context, value.location, token, true, tokens).help +=
      components_help(context, token);
  return std::nullopt;
}

}  // namespace ordeal::tools
