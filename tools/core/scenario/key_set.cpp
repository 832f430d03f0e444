#include "tools/core/scenario/key_set.hpp"

#include <algorithm>

#include "sim/core/failure.hpp"

namespace ordeal::tools {

void Input::error(std::string_view code, std::string message, std::string help) const {
  document.error(code, value.location, std::move(message), std::move(help));
}

Codec::Codec(Form syntax, Reader reader, Printer printer)
    : form(syntax), read(std::move(reader)), print(std::move(printer)) {}

Codec Codec::with(Reader reader, Printer printer) && {
  read = std::move(reader);
  print = std::move(printer);
  return std::move(*this);
}

Codec Codec::typed(Codec type) && { return std::move(type).with(read, print); }

Codec Codec::named(std::string name) && {
  id = std::move(name);
  return std::move(*this);
}

KeySpec&& KeySpec::required(std::string_view shown, bool condition) && {
  is_required = condition;
  example = shown;
  return std::move(*this);
}

KeySpec&& KeySpec::called(std::string_view description) && {
  subject = description;
  return std::move(*this);
}

KeySpec&& KeySpec::by_default(std::string_view description) && {
  default_text = description;
  return std::move(*this);
}

KeySpec&& KeySpec::then(Codec::Reader check) && {
  validate = std::move(check);
  return std::move(*this);
}

KeySpec&& KeySpec::printed_if(bool condition) && {
  is_printed = condition;
  return std::move(*this);
}

KeySpec key(std::string_view name, Codec codec, std::string_view about) {
  return {std::string(name), std::move(codec), std::string(about)};
}

KeySet::KeySet() = default;
KeySet::KeySet(std::initializer_list<KeySpec> keys) : keys_(keys) {}

KeySet KeySet::of_other_format(const Strings& names) {
  KeySet set;
  for (const std::string& name : names) set.add({name});
  return set;
}

KeySet KeySet::only(const Strings& names) const {
  KeySet subset;
  for (const std::string& name : names) {
    sim::require(find(name) != nullptr, "a key must be declared");
    subset.add(*find(name));
  }
  return subset;
}

const KeySpec* KeySet::find(std::string_view name) const {
  const auto found = std::ranges::find(keys_, name, &KeySpec::name);
  return found != keys_.end() ? &*found : nullptr;
}

Strings KeySet::names() const {
  Strings all;
  for (const KeySpec& spec : keys_) {
    if (spec.alias_of.empty()) all.push_back(spec.name);
  }
  return all;
}

void KeySet::add(KeySpec spec) {
  if (find(spec.name) == nullptr) keys_.push_back(std::move(spec));
}

void KeySet::add_all(KeySet others) {
  for (KeySpec& spec : others.keys_) add(std::move(spec));
}

void KeySet::add_alias(std::string_view alias, const std::string& name) {
  add({.name = std::string(alias), .codec = Codec(find(name)->codec).with({}), .alias_of = name});
}

std::vector<std::pair<std::string, std::string>> KeySet::entries() const {
  std::vector<std::pair<std::string, std::string>> printed;
  auto next = print_order_.begin();
  for (const KeySpec& declared : keys_) {
    const KeySpec* spec = !std::ranges::contains(print_order_, declared.name) ? &declared : nullptr;
    while (spec == nullptr) spec = find(*next++);
    std::string value = spec->is_printed && spec->codec.print ? spec->codec.print() : "";
    if (!value.empty()) printed.emplace_back(spec->name, std::move(value));
  }
  return printed;
}

std::string KeySet::text(const std::string& separator) const {
  std::string all;
  for (const auto& [name, value] : entries()) {
    all += (all.empty() ? "" : separator) + name + (value.front() == '\n' ? ":" : ": ") + value;
  }
  return all;
}

std::string KeySet::block() const {
  std::string indented;
  for (const char c : '\n' + text("\n")) {
    indented += c;
    if (c == '\n') indented += "  ";
  }
  return indented;
}

}  // namespace ordeal::tools
