#pragma once
// Defines the schema of a record and parses its notation, which resembles that of Protocol Buffers:
//
//   int32 amount = 1; optional string amount_text = 2 [means = amount, read_only]
//
// docs/protocols/rolling_upgrades.md lists the labels, types and options.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/described.hpp"

namespace ordeal::protocols::upgrades {

/// A semantic version, such as 4.1.2. The default is 0.0.0.
struct Release {
  std::uint64_t ordinal = 0;  ///< The three numbers as digits of base 1,000,000.

  /// Parses one to three numbers separated by dots. Returns nullopt if `text` is malformed.
  static std::optional<Release> parse(std::string_view text);
  std::string text() const;
  auto operator<=>(const Release&) const = default;
  friend void add_to_text(std::string& out, const Release& release, sim::NodeNames names);
};
BOOST_DESCRIBE_STRUCT(Release, (), (ordinal))

/// A release that is later than all others.
inline constexpr Release kLatestRelease{UINT64_MAX};

enum class Encoding : std::uint8_t { json, protobuf, avro };
BOOST_DESCRIBE_ENUM(Encoding, json, protobuf, avro)

/// The action of a reader on a field that its schema lacks.
enum class UnknownFields : std::uint8_t { preserve, drop, reject };
BOOST_DESCRIBE_ENUM(UnknownFields, preserve, drop, reject)

enum class Type : std::uint8_t { boolean, int32, int64, float32, float64, string, bytes };

/// Returns the name of `type` in a schema, e.g. "double".
std::string type_text(Type type);

struct Field {
  Type type = Type::int64;
  std::string name;
  /// Protocol Buffers: the field number. Avro: the position, from 1. JSON: 0.
  std::uint64_t number = 0;
  std::string alias;  ///< Another name that a reader accepts; may be empty.
  /// The item of application data that the field holds. During a migration, several fields hold the
  /// same attribute: a writer fills all of them, and a reader takes the first that is present.
  std::string attribute;
  bool is_optional = false;  ///< A reader uses a default if the field is missing.
  bool is_nullable = false;  ///< The value may be null.
  bool is_read = true;
  bool is_written = true;
  Release since;  ///< The field is withheld from readers that may have an earlier release.
};

/// The source of a schema, which is also the form in which the registry stores it.
struct Definition {
  Encoding encoding = Encoding::protobuf;
  UnknownFields unknown_fields = UnknownFields::preserve;
  std::string text;

  bool operator==(const Definition&) const = default;
};
BOOST_DESCRIBE_STRUCT(Definition, (), (encoding, unknown_fields, text))

struct Schema {
  Definition definition;
  std::uint64_t fingerprint = 0;  ///< A hash of `definition`.
  std::vector<Field> fields;      ///< Not empty. Names, aliases and field numbers are distinct.
};

/// Parses `definition`. Returns nullopt and describes the first mistake in `error` if it is
/// invalid.
std::optional<Schema> parse_schema(const Definition& definition, std::string& error);
/// Like parse_schema(). REQUIRES: `definition` is valid.
Schema schema_of(const Definition& definition);

}  // namespace ordeal::protocols::upgrades
