#include "protocols/api/value.hpp"

#include <algorithm>
#include <charconv>

#include "sim/core/bytes.hpp"
#include "sim/core/wire.hpp"

namespace ordeal::protocols {
namespace {

constexpr int kListDepthMax = 32;  // Parsing is recursive, and its input is not trusted.

// Calls `visit` with the contents of `value`, unless it is nil.
template <class V, class Visit>
void visit_contents(V& value, const Visit& visit) {
  std::visit(
      [&]<class T>(T& contents) {
        if constexpr (!std::is_empty_v<T>) visit(contents);
      },
      value.contents);
}

// Assigns the empty value of the alternative with the index `type`. Returns false if there is none.
bool assign_blank(Value& value, std::size_t type) {
  const Value blanks[] = {{}, Value::boolean(false), 0, "", Value(Value::List())};
  if (type < std::size(blanks)) value = blanks[type];
  return type < std::size(blanks);
}

std::string quoted_string(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string out = "\"";
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\') out += '\\';
    if (byte < 0x20 || byte == 0x7f) {
      out += {'\\', 'x', kDigits[byte >> 4], kDigits[byte & 15]};
    } else {
      out += c;
    }
  }
  return out + '"';
}

bool consume_prefix(std::string_view& in, std::string_view prefix) {
  if (!in.starts_with(prefix)) return false;
  in.remove_prefix(prefix.size());
  return true;
}

void skip_blanks(std::string_view& in) {
  in.remove_prefix(std::min(in.find_first_not_of(" \t"), in.size()));
}

// Consumes the rest of a string whose opening quote has been consumed.
std::optional<Value> consume_string(std::string_view& in) {
  std::string text;
  while (!consume_prefix(in, "\"")) {
    if (consume_prefix(in, "\\x")) {
      unsigned code = 0;
      if (in.size() < 2 || std::from_chars(&in[0], &in[1] + 1, code, 16).ptr != &in[1] + 1 ||
          code > 0x7f) {
        return std::nullopt;
      }
      text += static_cast<char>(code);
      in.remove_prefix(2);
      continue;
    }
    const bool is_escaped = consume_prefix(in, "\\");
    if (in.empty() || (is_escaped && in[0] != '"' && in[0] != '\\')) return std::nullopt;
    text += in[0];
    in.remove_prefix(1);
  }
  return Value(std::move(text));
}

std::optional<Value> consume_at_depth(std::string_view& in, int depth) {
  skip_blanks(in);
  if (consume_prefix(in, "nil")) return Value();
  if (consume_prefix(in, "true")) return Value::boolean(true);
  if (consume_prefix(in, "false")) return Value::boolean(false);
  if (consume_prefix(in, "\"")) return consume_string(in);
  if (depth < kListDepthMax && consume_prefix(in, "[")) {
    Value::List list;
    for (skip_blanks(in); !consume_prefix(in, "]"); skip_blanks(in)) {
      if (!list.empty() && !consume_prefix(in, ",")) return std::nullopt;
      std::optional<Value> element = consume_at_depth(in, depth + 1);
      if (!element) return std::nullopt;
      list.push_back(std::move(*element));
    }
    return Value(std::move(list));
  }
  std::int64_t integer = 0;
  const auto [end, error] = std::from_chars(in.data(), in.data() + in.size(), integer);
  if (error != std::errc()) return std::nullopt;
  in.remove_prefix(static_cast<std::size_t>(end - in.data()));
  return Value(integer);
}

}  // namespace

std::string Value::to_text() const {
  if (const auto* text = get_if<std::string>()) return quoted_string(*text);
  std::string out;
  add_to_text(out, *this, {});
  return out;
}

std::optional<Value> Value::consume(std::string_view& in) { return consume_at_depth(in, 0); }

std::optional<Value> Value::parse(std::string_view text) {
  std::optional<Value> value = consume(text);
  skip_blanks(text);
  if (!text.empty()) return std::nullopt;
  return value;
}

void add_to_text(std::string& out, const Value& value, sim::NodeNames names) {
  if (value.is_nil()) {
    out += names.is_json ? "null" : "nil";
  } else if (value.get_if<std::string>() != nullptr && !names.is_json) {
    out += value.to_text();
  } else {
    visit_contents(value, [&](const auto& contents) { sim::add_to_text(out, contents, names); });
  }
}

void add_to_hash(sim::Hasher& hasher, const Value& value) {
  hasher.add(std::uint64_t{value.contents.index()});
  visit_contents(value, [&](const auto& contents) { sim::add_to_hash(hasher, contents); });
}

void transmit_field(sim::Wire& wire, std::string_view name, Value& value) {
  wire.begin_struct();  // A decoder limits the depth of structs.
  const std::size_t type = wire.transmit_number(name, value.contents.index(), 0);
  if (type != value.contents.index() && !assign_blank(value, type)) wire.reject();
  visit_contents(value, [&](auto& contents) { sim::transmit_field(wire, name, contents); });
  wire.end_struct();
}

void encode(std::string& out, const Value& value) {
  sim::encode(out, value.contents.index());
  visit_contents(value, [&](const auto& contents) { sim::encode(out, contents); });
}

bool decode(std::string_view& in, Value& value) {
  std::size_t type = 0;
  if (!sim::decode(in, type) || !assign_blank(value, type)) return false;
  bool is_valid = true;
  visit_contents(value, [&](auto& contents) { is_valid = sim::decode(in, contents); });
  return is_valid;
}

}  // namespace ordeal::protocols
