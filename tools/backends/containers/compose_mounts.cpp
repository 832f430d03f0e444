// Reads the keys of a service that mount files: volumes, tmpfs, secrets and configs.

#include <algorithm>

#include "tools/backends/containers/compose_reader.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Adds `volume`, which replaces an earlier one with the same target.
void add_mount(ComposeReader& reader, const YamlLocation& at, ComposeVolume volume,
               ServiceDraft& service) {
  if (!volume.target.starts_with('/')) {
    return reader.invalid(at, "the mount point \"" + volume.target + "\" is not an absolute path");
  }
  if (volume.source.ends_with("/docker.sock")) {
    return reader.unsupported(at, "the mount of the Docker socket");
  }
  volume.target = normalized_path(volume.target);
  std::erase_if(service.volumes, [&](const auto& other) { return other.target == volume.target; });
  service.volumes.push_back(std::move(volume));
}

void check_named_volume(ComposeReader& reader, const std::string& name, const YamlLocation& use) {
  const Value* volume = name.empty() ? nullptr : reader.definition("volumes", name, use);
  if (volume == nullptr) return;
  const std::string prefix = "volumes." + name + '.';
  reader.check_keys(*volume, prefix, {"name", "driver", "external", "labels"});
  if (reader.text(*volume, "driver", "local") != "local") {
    reader.unsupported(volume->find("driver")->location, "the key \"" + prefix + "driver\"");
  }
  const Value& external = member_or_null(*volume, "external");
  if (external.is_map() || reader.boolean(*volume, "external", false)) {
    reader.unsupported(external.location, "the key \"" + prefix + "external\"",
                       "a simulated volume starts empty: remove the key, or mount a folder");
  }
}

// Reads TARGET or SOURCE:TARGET[:MODES].
ComposeVolume read_short_volume(ComposeReader& reader, const Value& item) {
  constexpr std::string_view kModes[] = {"ro",        "rw",         "z",      "Z",       "cached",
                                         "delegated", "consistent", "nocopy", "private", "rprivate",
                                         "shared",    "rshared",    "slave",  "rslave"};
  std::vector<std::string> parts = split_at(reader.text(item), ':');
  if (parts.size() == 1) return {"", parts[0]};
  if (parts.size() > 3) reader.invalid(item.location, "a volume must be SOURCE:TARGET[:MODE]");
  parts.resize(3);
  ComposeVolume volume{parts[0], parts[1]};
  for (const std::string& mode : split_at_commas(parts[2])) {
    if (mode == "ro") volume.is_read_only = true;
    if (std::ranges::contains(kModes, mode)) continue;
    reader.invalid(item.location, '"' + mode + "\" is not a mode of a volume", "write ro or rw");
  }
  if (volume.source.find_first_of("/.~") == 0) {
    volume.source = reader.host_path(volume.source);
  } else if (volume.source.empty()) {
    reader.invalid(item.location, "the source of a volume is empty");
  } else {
    check_named_volume(reader, volume.source, item.location);
  }
  return volume;
}

ComposeVolume read_long_volume(ComposeReader& reader, const Value& item) {
  reader.check_keys(
      item, "volumes.",
      {"type", "source", "target", "read_only", "consistency", "bind", "volume", "tmpfs"});
  reader.check_keys(member_or_null(item, "volume"), "volumes.volume.", {}, {"nocopy", "labels"});
  ComposeVolume volume{reader.text(item, "source"), reader.text(item, "target"),
                       reader.boolean(item, "read_only", false)};
  const std::string type = reader.text(item, "type", "volume");
  if (type == "bind") {
    if (volume.source.empty()) reader.invalid(item.location, "a bind mount needs a `source`");
    volume.source = reader.host_path(volume.source);
  } else if (type == "volume") {
    check_named_volume(reader, volume.source, item.location);
  } else if (type == "tmpfs") {
    reader.ignore("tmpfs", item.location);
    volume.source.clear();
  } else {
    reader.unsupported(item.location, "the volume type \"" + type + '"');
  }
  return volume;
}

// Reads `secrets` or `configs`, as `section` says. Relative targets are in `default_folder`.
void read_mounted_files(ComposeReader& reader, const Value& value, const std::string& section,
                        const std::filesystem::path& default_folder, ServiceDraft& service) {
  for (const Value& item : reader.items(value)) {
    if (item.is_map()) {
      reader.check_keys(item, section + '.', {"source", "target"}, {"uid", "gid", "mode"});
    }
    const std::string name = item.is_map() ? reader.text(item, "source") : reader.text(item);
    const Value* definition = reader.definition(section, name, item.location);
    if (definition == nullptr) continue;
    const std::size_t earlier_errors = reader.document().error_count();
    reader.check_keys(*definition, section + '.' + name + '.', {"file", "name", "labels"});
    if (reader.document().error_count() != earlier_errors) continue;
    const std::string file = reader.text(*definition, "file");
    if (file.empty()) reader.invalid(item.location, '"' + name + "\" is defined without a `file`");
    add_mount(reader, item.location,
              {reader.host_path(file), default_folder / reader.text(item, "target", name), true},
              service);
  }
}

}  // namespace

void read_compose_volumes(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  for (const Value& item : reader.items(value)) {
    add_mount(reader, item.location,
              item.is_map() ? read_long_volume(reader, item) : read_short_volume(reader, item),
              service);
  }
}

void read_compose_tmpfs(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  for (const Value& item : reader.items(value)) {
    const std::string entry = reader.text(item);
    add_mount(reader, item.location, {"", entry.substr(0, entry.find(':'))}, service);
  }
}

void read_compose_secrets(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  read_mounted_files(reader, value, "secrets", "/run/secrets", service);
}

void read_compose_configs(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  read_mounted_files(reader, value, "configs", "/", service);
}

}  // namespace ordeal::tools
