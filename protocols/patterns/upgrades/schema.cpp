#include "protocols/patterns/upgrades/schema.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "sim/core/failure.hpp"

namespace ordeal::protocols::upgrades {
namespace {

constexpr std::uint64_t kReleaseRadix = 1'000'000;
constexpr std::array<std::string_view, 7> kTypeNames = {"bool",   "int32",  "int64", "float",
                                                        "double", "string", "bytes"};

std::optional<std::uint64_t> parse_number(std::string_view text) {
  std::uint64_t number = 0;
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || stop != text.data() + text.size()) return std::nullopt;
  return number;
}

bool is_name(std::string_view token) {
  const auto is_letter = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
  };
  return !token.empty() && is_letter(token.front()) &&
         std::ranges::all_of(token, [&](char c) { return is_letter(c) || (c >= '0' && c <= '9'); });
}

// A recursive descent parser. A method returns false after it has set the error message.
class SchemaParser {
 public:
  SchemaParser(const Definition& definition, std::string& error)
      : encoding_(definition.encoding), rest_(definition.text), error_(error) {
    advance();
  }

  bool parse(std::vector<Field>& fields) {
    do {
      Field field;
      if (!parse_field(field) || !complete(field, fields)) return false;
      if (!accept(";") && !token_.empty()) return expected("';'");
      fields.push_back(std::move(field));
    } while (!token_.empty());
    return true;
  }

 private:
  bool parse_field(Field& field) {
    field.is_optional = accept("optional") || (!accept("required") && has_numbers());
    field.is_nullable = accept("nullable");
    const auto type = std::ranges::find(kTypeNames, token_);
    if (type == kTypeNames.end())
      return expected("a type (bool, int32, int64, float, double, string or bytes)");
    field.type = static_cast<Type>(type - kTypeNames.begin());
    advance();
    if (!parse_name(field.name)) return false;
    if (accept("=")) {
      field.number = parse_number(token_).value_or(0);
      if (field.number == 0) return expected("a positive field number");
      advance();
    } else if (has_numbers()) {
      return expected("'=' and the field number, which protobuf requires,");
    }
    if (!accept("[")) return true;
    do {
      if (!parse_option(field)) return false;
    } while (accept(","));
    return accept("]") || expected("',' or ']'");
  }

  bool parse_option(Field& field) {
    if (accept("alias")) return parse_equals() && parse_name(field.alias);
    if (accept("means")) return parse_equals() && parse_name(field.attribute);
    if (accept("since")) return parse_equals() && parse_release(field.since);
    if (accept("read_only")) {
      field.is_written = false;
    } else if (accept("write_only")) {
      field.is_read = false;
    } else {
      return expected("an option (alias, means, since, read_only or write_only)");
    }
    return true;
  }

  bool parse_equals() { return accept("=") || expected("'='"); }

  bool parse_name(std::string& name) {
    if (!is_name(token_)) return expected("a name");
    name = token_;
    advance();
    return true;
  }

  bool parse_release(Release& release) {
    const std::optional<Release> parsed = Release::parse(token_);
    if (!parsed) return expected("a release such as 4.1.2");
    release = *parsed;
    advance();
    return true;
  }

  // Fills in the defaults of `field`, and checks it against the earlier fields.
  bool complete(Field& field, const std::vector<Field>& earlier) {
    if (field.attribute.empty()) field.attribute = field.alias.empty() ? field.name : field.alias;
    if (!has_numbers()) field.number = encoding_ == Encoding::avro ? earlier.size() + 1 : 0;
    if (!field.is_written && (!field.is_read || field.since != Release{}))
      return fail(field.name + " is read_only, so it can have neither write_only nor since");
    for (const Field& other : earlier) {
      for (const std::string& name : {field.name, field.alias}) {
        if (!name.empty() && (name == other.name || name == other.alias))
          return fail("two fields have the name " + name);
      }
      if (has_numbers() && field.number == other.number)
        return fail(other.name + " and " + field.name + " have the same field number");
    }
    return true;
  }

  bool has_numbers() const { return encoding_ == Encoding::protobuf; }

  // Moves to the next token: a punctuation mark or a word. The token is empty at the end.
  void advance() {
    previous_ = token_;
    rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\r\n"), rest_.size()));
    token_ = rest_.substr(0, std::max<std::size_t>(rest_.find_first_of(" \t\r\n;=[],"), 1));
    rest_.remove_prefix(token_.size());
  }

  bool accept(std::string_view token) {
    if (token_ != token) return false;
    advance();
    return true;
  }

  bool expected(const std::string& subject) {
    const auto quoted = [](std::string_view token) { return '"' + std::string(token) + '"'; };
    return fail("expected " + subject + (previous_.empty() ? "" : " after " + quoted(previous_)) +
                ", but found " + (token_.empty() ? "the end" : quoted(token_)));
  }

  bool fail(std::string message) {
    error_ = std::move(message);
    return false;
  }

  const Encoding encoding_;
  std::string_view previous_;
  std::string_view token_;
  std::string_view rest_;
  std::string& error_;
};

}  // namespace

std::optional<Release> Release::parse(std::string_view text) {
  Release release;
  for (std::uint64_t unit = kReleaseRadix * kReleaseRadix; unit > 0; unit /= kReleaseRadix) {
    const std::size_t dot = text.find('.');
    const std::optional<std::uint64_t> number = parse_number(text.substr(0, dot));
    if (!number || *number >= kReleaseRadix) break;
    release.ordinal += *number * unit;
    if (dot == std::string_view::npos) return release;
    text.remove_prefix(dot + 1);
  }
  return std::nullopt;
}

std::string Release::text() const {
  return std::to_string(ordinal / kReleaseRadix / kReleaseRadix) + '.' +
         std::to_string(ordinal / kReleaseRadix % kReleaseRadix) + '.' +
         std::to_string(ordinal % kReleaseRadix);
}

void add_to_text(std::string& out, const Release& release, sim::NodeNames names) {
  sim::add_identifier(out, release.text(), names);
}

std::string type_text(Type type) { return std::string(kTypeNames[static_cast<std::size_t>(type)]); }

std::optional<Schema> parse_schema(const Definition& definition, std::string& error) {
  Schema schema{definition, sim::hash_of(definition), {}};
  if (!SchemaParser(definition, error).parse(schema.fields)) return std::nullopt;
  return schema;
}

Schema schema_of(const Definition& definition) {
  std::string error;
  std::optional<Schema> schema = parse_schema(definition, error);
  sim::require(schema.has_value(), "the schema has been validated");
  return std::move(*schema);
}

}  // namespace ordeal::protocols::upgrades
