// Declares the section `tests`, and the keys with which a node group describes a container.

#include <filesystem>
#include <nlohmann/json.hpp>
#include <span>

#include "tools/backends/servers/compose_groups.hpp"
#include "tools/backends/servers/deployment_parser.hpp"
#include "tools/backends/supervisor/launcher.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// A list of texts, each of which `parse` converts to a T, and T::text() converts back.
template <class T>
Codec items_codec(std::vector<T>& items, std::optional<T> (*parse)(const Input&)) {
  const auto read = [&items, parse](const Input& in) {
    items.clear();
    for (const Value& item : list_items(in.document, in.value, in.subject + " is a list",
                                        "for example [\"FROM:TO\"]", true)) {
      if (!require_scalar(in.document, item, "this item")) continue;
      if (const std::optional<T> parsed = parse(in.of_part(item))) items.push_back(*parsed);
    }
  };
  return as::list(Form::scalar, 0).with(read, [&items] {
    Json texts = Json::array();
    for (const T& item : items) texts.push_back(item.text());
    return compact_json(texts);
  });
}

std::optional<VolumeSpec> read_volume(const Input& in) {
  Strings parts = split_at(in.value.text, ':');
  const bool has_mode = parts.size() > 1 && (parts.back() == "ro" || parts.back() == "rw");
  const bool is_read_only = has_mode && parts.back() == "ro";
  if (has_mode) parts.pop_back();
  if (parts.size() == 1) parts.insert(parts.begin(), "");
  if (parts.size() > 2)
    parts = {joined(std::span(parts).first(parts.size() - 1), ":"), parts.back()};
  std::string target = parts.size() == 2 ? std::filesystem::path(parts[1]).lexically_normal() : "";
  if (target.ends_with('/')) target.pop_back();
  VolumeSpec volume{parts.empty() ? "" : parts[0], target, is_read_only};
  if (!target.starts_with('/') ||
      (!volume.is_of_host() && !has_only_word_characters(volume.source, "-_."))) {
    in.error(codes::kWrongShape, "this is not a volume",
             "write \"./FOLDER:/PATH\", \"NAME:/PATH\" or \"/PATH\", and optionally \":ro\"");
    return std::nullopt;
  }
  if (volume.source.starts_with('~')) return volume;
  if (volume.is_of_host()) volume.source = path_from_scenario(in.document, volume.source);
  return volume;
}

std::optional<PortSpec> read_port_mapping(const Input& in) {
  const Strings parts = split_at(in.value.text, ':');
  const auto port = [](const std::string& text) {
    std::uint64_t number = 0;
    const bool is_valid = parse_unsigned(text, number) && number <= UINT16_MAX;
    return static_cast<std::uint16_t>(is_valid ? number : 0);
  };
  if (!parts.empty() && parts.size() <= 2 && port(parts.front()) != 0 && port(parts.back()) != 0)
    return PortSpec{port(parts.front()), port(parts.back())};
  in.error(codes::kWrongShape, "this is not a published port", "write \"8080:80\" or 8080");
  return std::nullopt;
}

Codec image_codec(std::string& image) {
  Codec codec = as::quoted(as::text(image));
  codec.read = [&image, read = codec.read](const Input& in) {
    read(in);
    image = located_image(image, path_from_scenario(in.document, "."));
  };
  return codec;
}

// Accepts one command or a list of commands.
Codec commands_codec(std::vector<Arguments>& commands) {
  const auto read = [&commands](const Input& in) {
    const Value& value = in.value;
    if (!value.is_list() || value.items.empty() || !value.items[0].is_list())
      return commands.push_back(read_templates(in));
    for (const Value& item : value.items) commands.push_back(read_templates(in.of_part(item)));
  };
  return as::any_of({as::list(Form::scalar), as::list(as::list(Form::scalar))})
      .with(read, [&commands] { return compact_json(Json(commands)); });
}

}  // namespace

std::string path_from_scenario(const Document& document, const std::string& path) {
  if (path.starts_with('/')) return path;
  return relative_path(std::filesystem::path(document.source().name()).parent_path() / path, ".");
}

KeySet container_keys(NodeGroup& group) {
  return {key("image", image_codec(group.image),
              "the node's root: an archive, a reference that skopeo can copy, or `host`"),
          key("user", as::quoted(as::text(group.user)),
              "with an image: the user, and optionally the group, of the programs"),
          key("workdir", as::quoted(as::text(group.working_folder)),
              "the folder in which the programs start"),
          key("volumes", items_codec(group.volumes, read_volume),
              "folders of the host, which are never written, and named volumes")};
}

KeySpec ports_key(NodeGroup& group) {
  return key("ports", items_codec(group.ports, read_port_mapping),
             "the ports that tests and clients reach as localhost, e.g. \"8080:80\"");
}

KeySet test_keys(TestPlan& plan) {
  using std::chrono::milliseconds;
  KeySet keys = {
      key("first", commands_codec(plan.first),
          "commands that run in order once the servers are ready, before any fault"),
      key("parallel", commands_codec(plan.parallel),
          "commands that run beside each other under faults, again and again"),
      key("once", commands_codec(plan.once), "commands that run once under faults"),
      key("finally", commands_codec(plan.finally),
          "commands that run in order after the faults have been healed"),
      key("template", as::quoted(as::text(plan.template_folder)),
          "a folder of commands whose prefixes say when they run, as in Antithesis"),
      key("wait_for_setup", as::boolean(plan.waits_for_setup),
          "whether tests and faults wait for a set-up record")
          .by_default("with `template`"),
      key("every", as::duration(plan.every, milliseconds(1)),
          "the least time between two starts of a `parallel` command"),
      key("timeout", as::duration(plan.timeout, milliseconds(1)),
          "the simulated time after which a command has failed"),
      key("may_fail", as::boolean(plan.may_fail),
          "whether the commands that run under faults may fail once a fault has begun"),
      key("service", as::quoted(as::text(plan.service)),
          "the node group whose image, user, folder, volumes and variables the commands get")};
  keys.add_all(server_group_keys(plan.runner).only({"env", "image", "user", "workdir", "volumes"}));
  return only_stated(std::move(keys), plan.runner.stated);
}

Codec test_section_type() { return as::map(defaults<TestPlan>(), test_keys); }

}  // namespace ordeal::tools
