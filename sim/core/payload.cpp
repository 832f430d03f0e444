#include "sim/core/payload.hpp"

#include <map>
#include <mutex>

namespace ordeal::sim {

const PayloadType& qualified_type(const PayloadType& type, std::string_view component) {
  // The entries are immutable and only looked up, so Worlds cannot affect each other through them.
  static std::mutex mutex;  // tidy-ok: Worlds may run on several threads
  static auto& types = *new std::map<std::pair<const PayloadType*, std::string>, PayloadType>;
  const std::lock_guard lock(mutex);
  const auto [entry, is_new] =
      types.try_emplace({&type, std::string(component) + '.' + std::string(type.name)}, type);
  PayloadType& qualified = entry->second;
  if (is_new) {
    qualified.name = entry->first.second;
    qualified.name_hash = hash_bytes(qualified.name);
    qualified.component = qualified.name.substr(0, component.size());
  }
  return qualified;
}

constinit const PayloadListing* PayloadListing::first = nullptr;

PayloadListing::PayloadListing(const PayloadType& listed, const std::type_info& listed_cpp_type)
    : type(listed), cpp_type(listed_cpp_type), next(std::exchange(first, this)) {}

std::string Payload::text(NodeNames names) const {
  if (box_ == nullptr) return {};
  const std::string_view component = type().component;
  std::string out;
  if (!component.empty() && !names.is_json) out.append(component).append(".");
  type().add_text(out, box_, names);
  if (!component.empty() && names.is_json && out.ends_with('}')) {
    out.pop_back();
    add_field_name(out, "component", names);
    add_identifier(out, component, names);
    out += '}';
  }
  return out;
}

Payload Payload::transmit(Wire& wire) const {
  Payload copy = type().transmit(wire, *this);
  if (&copy.type() == type().dispatch_type) copy.box_->type = &type();
  return copy;
}

void Payload::rename(const PayloadType& type) {
  if (box_->ref_count > 1) {
    Wire unaltered;
    *this = box_->type->dispatch_type->transmit(unaltered, *this);
  }
  box_->type = &type;
}

void open_struct_text(std::string& out, std::string_view type, NodeNames names) {
  if (names.is_json) out += "{\"type\": ";
  add_identifier(out, type, names);
  if (!names.is_json) out += '{';
}

void add_field_name(std::string& out, std::string_view name, NodeNames names) {
  if (out.back() != '{') out += ", ";
  add_identifier(out, name, names);
  out += ": ";
}

}  // namespace ordeal::sim
