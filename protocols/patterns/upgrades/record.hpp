#pragma once
// Encodes and decodes records by the rules of schema evolution. Sources: the Avro 1.11
// specification, "Schema Resolution"; the Protocol Buffers language guide, "Updating a Message
// Type"; Kleppmann, Designing Data-Intensive Applications, 2017, chapter 4.
//
// A record is a list of fields instead of bytes. Every value is an integer that identifies a write,
// and stands for the worst case of its type: an int64 does not fit into 32 bits, and a nullable
// field may be null. Members marked "auxiliary" would not be on a real wire. They record the
// writer's intent, so that the properties can detect a record that decodes to the wrong data.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/patterns/upgrades/schema.hpp"

namespace ordeal::protocols::upgrades {

/// The value of an attribute.
struct Datum {
  std::int64_t value = 0;
  std::string attribute;     ///< Auxiliary.
  Type range = Type::int64;  ///< The narrowest type that holds the value.
  bool may_be_null = false;
};
BOOST_DESCRIBE_STRUCT(Datum, (), (value, attribute, range, may_be_null))

struct EncodedField {
  std::string name;
  std::uint64_t number = 0;
  Type type = Type::int64;
  Datum datum;
};
BOOST_DESCRIBE_STRUCT(EncodedField, (), (name, number, type, datum))

/// The value of the latest write of each attribute.
using Intent = std::map<std::string, std::int64_t>;

/// The form of the data in messages and in the store.
struct Record {
  Encoding encoding = Encoding::protobuf;
  std::uint64_t schema_id = 0;  ///< The writer's schema in the registry; 0 if there is none.
  std::vector<EncodedField> fields;
  Intent intent;                  ///< Auxiliary.
  std::string writer;             ///< Auxiliary: the name of the node that encoded the record.
  std::uint64_t fingerprint = 0;  ///< Auxiliary: of the writer's schema.

  /// Prints only the schema id and the fields: "#1 id=7 email=7".
  friend void add_to_text(std::string& out, const Record& record, sim::NodeNames names);
};
BOOST_DESCRIBE_STRUCT(Record, (), (encoding, schema_id, fields, intent, writer, fingerprint))

/// The form of the data in a node's memory.
struct Entity {
  std::map<std::string, Datum> attributes;  ///< Lacks those that have their default.
  std::vector<EncodedField> unknown;        ///< Fields that are preserved for other readers.
  Intent intent;                            ///< Auxiliary.

  /// Overwrites the attributes and unknown fields that `patch` has, and keeps the others.
  void apply(const Entity& patch);
};

/// The kinds of incompatibility, most visible first. A real reader notices only the first.
enum class AnomalyKind : std::uint8_t {
  undecodable,
  skipped,  ///< A field is ignored because it has another wire type.
  misread,  ///< A field is truncated, or is taken for another attribute.
  lost,     ///< An attribute has its default or an overwritten value.
};
BOOST_DESCRIBE_ENUM(AnomalyKind, undecodable, skipped, misread, lost)

struct Anomaly {
  AnomalyKind kind = AnomalyKind::undecodable;
  std::string text;
};
BOOST_DESCRIBE_STRUCT(Anomaly, (), (kind, text))

struct Decoding {
  Entity entity;                   ///< Meaningless if the record is undecodable.
  std::optional<Anomaly> anomaly;  ///< The first of the most visible kind.
};

/// Returns an entity in which every attribute that `schema` writes has `value`.
Entity make_entity(const Schema& schema, std::int64_t value);

/// Returns `entity` without the attributes that `schema` has no field for until after `release`.
/// They are features that are still turned off, so their absence is intended.
Entity without_later_features(const Schema& schema, Entity entity, Release release);

/// Encodes `entity` for readers that have at least `release`.
Record encode_record(const Schema& schema, const Entity& entity, Release release);

Decoding decode_record(const Schema& schema, const Record& record);

/// Names the fields of an Avro record after `writer`, the schema that its id refers to, because
/// Avro encodes only values. Returns false if they do not match that schema's types.
bool label_fields(const Schema& writer, Record& record);

/// Returns the reason why `reader` cannot decode the records of `writer`, or nullopt if it can.
/// Like a real schema registry, it knows nothing of the meaning of the fields.
std::optional<std::string> find_incompatibility(const Schema& reader, const Schema& writer);

}  // namespace ordeal::protocols::upgrades
