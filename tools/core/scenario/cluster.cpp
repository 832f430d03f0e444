#include <algorithm>

#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns true if `name` has the form of a client name: c1, c2, ...
bool is_client_name(const std::string& name) {
  return name.size() > 1 && name[0] == 'c' && name[1] != '0' &&
         std::all_of(name.begin() + 1, name.end(), [](char c) { return c >= '0' && c <= '9'; });
}

bool is_reserved_name(const std::string& name) {
  return name == "any" || name == "minority" || name == "all" ||
         contains(common_role_names(), name);
}

}  // namespace

KeySpec node_ids_key(Strings& names, Field<std::string> kind) {
  const auto read = [&names, kind](const Input& in) {
    const auto items =
        list_items(in.document, in.value, "\"ids\" is a list of names", "for example [a, b, c]");
    Strings ids;
    for (const Value& item : items) {
      if (!read_name(in.document, item, "the name of a node")) continue;
      if (item.text != kind.get() && is_reserved_node_name(item.text)) {
        in.of_part(item).error(codes::kBadName, '"' + item.text + "\" cannot be the name of a node",
                               is_client_name(item.text)
                                   ? "c1, c2, ... are the clients"
                                   : "this name is reserved for fault targets");
      } else if (contains(ids, item.text)) {
        in.of_part(item).error(codes::kDuplicateItem, "there is a node " + item.text + " already");
      } else {
        ids.push_back(item.text);
      }
    }
    if (!ids.empty() && ids.size() == items.size()) names = std::move(ids);
  };
  return key("ids", as::list(Form::name).with(read), "the names of the nodes");
}

void read_protocol(ParseContext& context, const Value& value) {
  const std::optional<std::string> text = read_text(context.document, value, "the protocol");
  if (!text) return;
  const std::string prefix = "builtin:";
  const std::string name = text->starts_with(prefix) ? text->substr(prefix.size()) : *text;
  if (name == "exec") {
    context.document.error(codes::kNoSuchProtocol, value.location,
                           "\"exec\" is a key, not a protocol",
                           "for example nodes: {count: 3, exec: [python3, echo.py]}");
    return;
  }
  std::vector<std::string> known;
  for (const protocols::ProtocolEntry& entry : context.specs) {
    if (find_backend(entry.name) != nullptr) continue;  // selected by the form of `nodes`
    known.emplace_back(entry.name);
    if (entry.name == name) context.spec = &entry.get();
  }
  context.scenario.protocol = name;
  if (context.spec != nullptr) return;
  // The only protocol of a project may have been renamed since a regression was kept.
  const protocols::ProtocolSpec* only =
      known.size() == 1 ? find_protocol(context.specs, known[0]) : nullptr;
  if (only != nullptr && value.text == name && has_former_names(context, *only)) {
    context.spec = only;
    context.scenario.protocol = only->name;
    return report_successor(context, "name", {name, value.location}, {only->name});
  }
  report_unknown(context.document, codes::kNoSuchProtocol, value.location, "there is no protocol",
                 name, known, "built-in protocols: " + comma_list(known));
}

bool is_reserved_node_name(const std::string& name) {
  return is_client_name(name) || is_reserved_name(name);
}

std::optional<std::string> read_version_name(ParseContext& context, const Value& value) {
  const auto name = read_text(context.document, value, "a version");
  const Strings known = spec_names(context.scenario.versions);
  if (!name || context.spec == nullptr || contains(known, *name)) return name;
  const std::string example(context.backend->server_traits().version_example);
  report_unknown(
      context.document, codes::kNoSuchVersion, value.location, "there is no version", *name, known,
      known.empty() ? "define it under \"nodes\": versions: {" + *name + ": {" + example + "}}"
                    : "versions: " + comma_list(known));
  return std::nullopt;
}

}  // namespace ordeal::tools
