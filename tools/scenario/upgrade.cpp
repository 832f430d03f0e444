#include "tools/scenario/upgrade.hpp"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <set>
#include <utility>

#include "tools/scenario/codes.hpp"
#include "tools/scenario/renamed.hpp"

namespace ordeal::tools {
namespace {

// A key whose value is a name of a known kind.
struct NameSite {
  std::string_view key;
  NameKind kind;
};

constexpr NameSite kNameSites[] = {
    {"variant", NameKind::variant},     {"invariant", NameKind::property},
    {"property", NameKind::property},   {"violation", NameKind::property},
    {"breaks", NameKind::property},     {"violation", NameKind::violation},
    {"breaks", NameKind::violation},    {"check", NameKind::violation},
    {"failpoint", NameKind::failpoint}, {"at_failpoint", NameKind::failpoint},
    {"sent", NameKind::message},        {"held", NameKind::message},
    {"delivered", NameKind::message},   {"deliver", NameKind::message},
    {"hold", NameKind::message},        {"drop", NameKind::message},
    {"field", NameKind::field},         {"role", NameKind::role},
    {"perform", NameKind::operation},   {"begin", NameKind::operation},
    {"fail", NameKind::error},          {"info", NameKind::error},
    {"operator", NameKind::command},
};

// The keys of faults and steps whose values the author of the scenario chooses freely.
constexpr std::string_view kFreeTextKeys[] = {"id", "end", "file", "restart_as", "result"};

constexpr std::string_view kBuiltinPrefix = "builtin:";
constexpr std::string_view kSettingDecisionPrefix = "settings/";
constexpr std::string_view kTriggerDecisionSuffix = "/moment";

Value* mutable_child(Value& map, std::string_view key) {
  for (std::size_t i = 0; i < map.keys.size(); ++i) {
    if (map.keys[i].text == key) return &map.items[i];
  }
  return nullptr;
}

class NameUpgrader {
 public:
  explicit NameUpgrader(Document& document) : document_(document) {}

  // Must be called first: most renames apply to one protocol only.
  void upgrade_protocol(const std::vector<protocols::ProtocolSpec>& specs) {
    Value* nodes = mutable_child(document_.mutable_root(), "nodes");
    if (nodes == nullptr) return;
    if (!nodes->is_list()) return upgrade_protocol_name(mutable_child(*nodes, "run"), specs);
    for (Value& group : nodes->items) {
      for (const char* key : {"run", "protocol"})
        upgrade_protocol_name(mutable_child(group, key), specs);
    }
  }

  void upgrade_sections() {
    Value& root = document_.mutable_root();
    upgrade_keys(root, NameKind::key);
    for (std::size_t i = 0; i < root.keys.size(); ++i) {
      const std::string& section = root.keys[i].text;
      if (section == "services" || section == "requests") continue;  // newer than every rename
      has_targets_ = section == "faults" || section == "steps";
      if (section == "override") {
        upgrade_overrides(root.items[i]);
      } else {
        upgrade_value(section, root.items[i]);
      }
    }
  }

 private:
  // `name` may be null, and may end in the kind of machine, as in "kafka.controller".
  void upgrade_protocol_name(Value* name, const std::vector<protocols::ProtocolSpec>& specs) {
    if (name == nullptr || !name->is_scalar()) return;
    const std::size_t start = name->text.starts_with(kBuiltinPrefix) ? kBuiltinPrefix.size() : 0;
    std::string protocol = name->text.substr(start);
    if (protocols::find_protocol(specs, protocol) == nullptr) {
      const std::size_t dot = std::min(protocol.find('.'), protocol.size());
      const std::string kind = protocol.substr(dot);
      protocol.resize(dot);
      if (protocols::find_protocol(specs, protocol) == nullptr &&
          replace(NameKind::protocol, protocol, name->location)) {
        name->text = protocol + kind;
      }
    }
    protocol_ = protocol;
    spec_ = protocols::find_protocol(specs, protocol_);
  }

  // Upgrades `value`, which is the value of `key` or an item of the list under `key`.
  void upgrade_value(const std::string& key, Value& value) {
    if (value.is_scalar()) return upgrade_scalar(key, value);
    if (value.is_list()) {
      for (Value& item : value.items) upgrade_value(key, item);
      return;
    }
    if (key == "settings") return upgrade_settings(value);
    if (key == "versions") {  // its keys are names that the author chose
      for (Value& version : value.items) upgrade_value("version", version);
      return;
    }
    const bool is_command = value.find("operator") != nullptr;
    upgrade_keys(value, is_command       ? NameKind::argument
                        : key == "mix"   ? NameKind::operation
                        : key == "check" ? NameKind::violation
                                         : NameKind::key);
    for (std::size_t i = 0; i < value.keys.size(); ++i) {
      upgrade_value(value.keys[i].text, value.items[i]);
    }
  }

  void upgrade_scalar(const std::string& key, Value& scalar) {
    replace(NameKind::value, scalar.text, scalar.location, key + ": ");
    bool is_name_site = false;
    for (const NameSite& site : kNameSites) {
      if (site.key != key) continue;
      is_name_site = true;
      const std::size_t length =
          site.kind == NameKind::operation ? scalar.text.find(' ') : std::string::npos;
      std::string name = scalar.text.substr(0, length);
      if (replace(site.kind, name, scalar.location)) scalar.text.replace(0, length, name);
    }
    if (has_targets_ && !is_name_site && std::ranges::count(kFreeTextKeys, key) == 0) {
      replace(NameKind::value, scalar.text, scalar.location);
      replace(NameKind::role, scalar.text, scalar.location);
    }
  }

  void upgrade_settings(Value& settings) {
    upgrade_keys(settings, NameKind::setting);
    for (std::size_t i = 0; i < settings.keys.size(); ++i) {
      upgrade_setting_value(settings.keys[i].text, settings.items[i]);
    }
  }

  void upgrade_setting_value(const std::string& setting, Value& value) {
    if (value.is_scalar()) {
      replace(NameKind::setting_value, value.text, value.location, setting + ": ");
      replace(NameKind::setting_value, value.text, value.location);
    }
    for (Value& item : value.items) upgrade_setting_value(setting, item);
  }

  // Decision names never change, except those that contain the name of a randomized setting.
  void upgrade_overrides(Value& overrides) {
    for (std::size_t i = 0; i < overrides.keys.size(); ++i) {
      Key& decision = overrides.keys[i];
      if (decision.text.ends_with(kTriggerDecisionSuffix)) upgrade_trigger(overrides.items[i]);
      if (!decision.text.starts_with(kSettingDecisionPrefix)) continue;
      std::string setting = decision.text.substr(kSettingDecisionPrefix.size());
      replace(NameKind::setting, setting, decision.location);
      decision.text = std::string(kSettingDecisionPrefix) + setting;
      upgrade_setting_value(setting, overrides.items[i]);
    }
  }

  // The trigger that a random fault chose has the form "KEY NAME", such as "sent Vote".
  void upgrade_trigger(Value& trigger) {
    const std::size_t space = trigger.text.find(' ');
    if (!trigger.is_scalar() || space == std::string::npos) return;
    std::string key = trigger.text.substr(0, space);
    std::string name = trigger.text.substr(space + 1);
    replace(NameKind::key, key, trigger.location);
    for (const NameSite& site : kNameSites) {
      if (site.key == key) replace(site.kind, name, trigger.location);
    }
    trigger.text = key + " " + name;
  }

  // If `map` has a key in both spellings, the value that a --set option gave last wins. If the file
  // itself has both, the old key stays and the parser reports it as unknown.
  void upgrade_keys(Value& map, NameKind kind) {
    for (std::size_t i = 0; i < map.keys.size();) {
      const Rename* entry = applicable_rename(kind, map.keys[i].text);
      Value* current = entry == nullptr ? nullptr : mutable_child(map, entry->new_name);
      if (current == nullptr) {
        replace(kind, map.keys[i].text, map.keys[i].location);
      } else if (current->location.set != map.items[i].location.set) {
        warn_once(*entry, map.keys[i].text, map.keys[i].location);
        if (current->location.set < map.items[i].location.set) *current = std::move(map.items[i]);
        map.keys.erase(map.keys.begin() + static_cast<std::ptrdiff_t>(i));
        map.items.erase(map.items.begin() + static_cast<std::ptrdiff_t>(i));
        continue;
      }
      ++i;
    }
  }

  // Replaces `name` and returns true if `prefix + name` is obsolete.
  bool replace(NameKind kind, std::string& name, const YamlLocation& location,
               const std::string& prefix = "") {
    const Rename* entry = applicable_rename(kind, prefix + name);
    if (entry == nullptr) return false;
    warn_once(*entry, name, location);
    name = entry->new_name;
    return true;
  }

  const Rename* applicable_rename(NameKind kind, const std::string& name) const {
    return is_declared(kind, name) ? nullptr : find_rename(kind, protocol_, name);
  }

  bool is_declared(NameKind kind, const std::string& name) const {
    if (spec_ == nullptr) return false;
    const auto has_spec = [&](const auto& list) {
      return std::ranges::any_of(list, [&](const auto& item) { return item.name == name; });
    };
    switch (kind) {
      case NameKind::variant:
        return has_spec(spec_->variants);
      case NameKind::setting:
        return has_spec(spec_->settings);
      case NameKind::command:
        return has_spec(spec_->commands);
      case NameKind::failpoint:
        return std::ranges::count(spec_->failpoints, name) > 0;
      case NameKind::role:
        return spec_->roles && std::ranges::count(*spec_->roles, name) > 0;
      default:
        return false;
    }
  }

  void warn_once(const Rename& entry, const std::string& name, const YamlLocation& location) {
    if (!reported_.insert(&entry).second) return;
    document_.warning(codes::kRenamed, location, rename_message(name, entry.new_name),
                      "the old name still works; replace it wherever it occurs");
  }

  Document& document_;
  std::string protocol_;
  const protocols::ProtocolSpec* spec_ = nullptr;
  bool has_targets_ = false;  // the current section is `faults` or `steps`
  std::set<const Rename*> reported_;
};

}  // namespace

void upgrade_names(Document& document, const std::vector<protocols::ProtocolSpec>& specs) {
  NameUpgrader upgrader(document);
  upgrader.upgrade_protocol(specs);
  upgrader.upgrade_sections();
}

std::string upgrade_scenario_path(const std::string& path) {
  const std::filesystem::path file(path);
  std::string folder = file.parent_path().filename().string();
  std::string stem = file.stem().string();
  const Rename* new_folder = find_rename(NameKind::protocol, kAnyProtocol, folder);
  if (new_folder != nullptr) folder = new_folder->new_name;
  const Rename* new_stem = find_rename(NameKind::scenario, folder, stem);
  if (new_stem != nullptr) stem = new_stem->new_name;
  if (new_folder == nullptr && new_stem == nullptr) return path;
  return (file.parent_path().parent_path() / folder / (stem + file.extension().string())).string();
}

std::string rename_message(std::string_view old_name, std::string_view new_name) {
  return '"' + std::string(old_name) + "\" was renamed to \"" + std::string(new_name) +
         "\" in version 0.2";
}

}  // namespace ordeal::tools
