#include "protocols/patterns/upgrades/record.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::upgrades {
namespace {

bool is_integer(Type type) { return type == Type::int32 || type == Type::int64; }
bool is_real(Type type) { return type == Type::float32 || type == Type::float64; }
bool is_sequence(Type type) { return type == Type::string || type == Type::bytes; }

// Returns true if `narrow` is a type of the same family that lacks some values of `wide`.
bool is_narrower(Type narrow, Type wide) {
  if (wide == Type::int64) return narrow != wide && !is_sequence(narrow);
  if (wide == Type::int32) return narrow == Type::boolean || narrow == Type::float32;
  return (wide == Type::float64 && narrow == Type::float32) ||
         (wide == Type::bytes && narrow == Type::string);
}

// Returns true if a reader parses a field of the type `from` as one of the type `to`.
bool is_convertible(Encoding encoding, Type from, Type to) {
  if (from == to) return true;
  const bool are_sequences = is_sequence(from) && is_sequence(to);
  switch (encoding) {
    case Encoding::protobuf:  // The wire types are equal.
      return are_sequences || (from <= Type::int64 && to <= Type::int64);
    case Encoding::avro:  // A promotion: int, long, float, double.
      return are_sequences || (from != Type::boolean && from < to && to <= Type::float64);
    case Encoding::json:  // Bytes are a string in base64.
      break;
  }
  return (is_integer(from) && is_integer(to)) || (from == Type::bytes && to == Type::string) ||
         ((is_integer(from) || is_real(from)) && is_real(to));
}

// Returns true if a reader detects that a value does not fit into its type `to`.
bool checks_range(Encoding encoding, Type to) {
  return encoding == Encoding::json ? to == Type::int32 : to == Type::string;
}

std::string encoding_text(Encoding encoding) {
  return boost::describe::enum_to_string(encoding, "");
}

class RecordDecoder {
 public:
  RecordDecoder(const Schema& schema, const Record& record) : schema_(schema), record_(record) {}

  Decoding decode() && {
    if (record_.encoding != schema_.definition.encoding) {
      report(AnomalyKind::undecodable, "it is " + encoding_text(record_.encoding) + ", not " +
                                           encoding_text(schema_.definition.encoding));
      return std::move(result_);
    }
    for (const EncodedField& encoded : record_.fields) match(encoded);
    for (const Field& field : schema_.fields) {
      if (field.is_read) read(field);
    }
    for (const Field& field : schema_.fields) {
      if (field.is_read) compare_with_intent(field.attribute);
    }
    result_.entity.intent = record_.intent;
    return std::move(result_);
  }

 private:
  bool is_protobuf() const { return record_.encoding == Encoding::protobuf; }

  // Assigns an encoded field to its field of the schema, or to the unknown fields.
  void match(const EncodedField& encoded) {
    const auto field = std::ranges::find_if(schema_.fields, [&](const Field& known) {
      if (is_protobuf()) return known.number == encoded.number;
      return known.name == encoded.name || known.alias == encoded.name;
    });
    if (field == schema_.fields.end()) return add_unknown(encoded);
    if (!field->is_read || is_convertible(record_.encoding, encoded.type, field->type)) {
      matches_[field->name] = &encoded;
      return;
    }
    report(is_protobuf() ? AnomalyKind::skipped : AnomalyKind::undecodable,
           field->name + " has the type " + type_text(encoded.type) + " instead of " +
               type_text(field->type) + (is_protobuf() ? ", so it counts as unknown" : ""));
    add_unknown(encoded);
  }

  void add_unknown(const EncodedField& encoded) {
    const UnknownFields action = schema_.definition.unknown_fields;
    if (action == UnknownFields::preserve) result_.entity.unknown.push_back(encoded);
    if (action == UnknownFields::reject)
      report(AnomalyKind::undecodable, "the field " + encoded.name + " is unknown");
  }

  void read(const Field& field) {
    const auto found = matches_.find(field.name);
    if (found == matches_.end()) {
      if (!field.is_optional)
        report(AnomalyKind::undecodable, "the required field " + field.name + " is missing");
      return;
    }
    const EncodedField& encoded = *found->second;
    const Datum& datum = encoded.datum;
    // Protocol Buffers has no null. The writer omits the field instead.
    if (datum.may_be_null && !(is_protobuf() ? field.is_optional : field.is_nullable))
      report(AnomalyKind::undecodable, field.name + " may be null, but the reader needs a value");
    const bool overflows = is_narrower(field.type, datum.range);
    const auto overflow_text = [&] {
      return field.name + " has a value of the type " + type_text(datum.range) +
             ", which may not fit into " + type_text(field.type);
    };
    if (overflows && encoded.type != field.type && checks_range(record_.encoding, field.type))
      report(AnomalyKind::undecodable, overflow_text());
    if (!result_.entity.attributes.emplace(field.attribute, datum).second) return;
    if (overflows) report(AnomalyKind::misread, overflow_text());
    if (datum.attribute == field.attribute) return;
    const std::string label = is_protobuf() ? std::to_string(field.number) : field.name;
    report(AnomalyKind::misread,
           "field " + label + " holds " + datum.attribute + ", but is read as " + field.attribute);
  }

  void compare_with_intent(const std::string& attribute) {
    const auto intended = record_.intent.find(attribute);
    if (intended == record_.intent.end()) return;
    const auto found = result_.entity.attributes.find(attribute);
    const bool is_present = found != result_.entity.attributes.end();
    if (is_present && found->second.value == intended->second) return;
    report(AnomalyKind::lost, attribute + " is " +
                                  (is_present ? std::to_string(found->second.value) : "missing") +
                                  ", but was last set to " + std::to_string(intended->second));
  }

  void report(AnomalyKind kind, std::string text) {
    if (!result_.anomaly || kind < result_.anomaly->kind) result_.anomaly = {kind, std::move(text)};
  }

  const Schema& schema_;
  const Record& record_;
  std::map<std::string_view, const EncodedField*> matches_;  // by the name in the schema
  Decoding result_;
};

}  // namespace

void add_to_text(std::string& out, const Record& record, sim::NodeNames names) {
  std::string text = record.schema_id == 0 ? "" : '#' + std::to_string(record.schema_id);
  for (const EncodedField& field : record.fields) {
    text += (text.empty() ? "" : " ") + field.name + '=' + std::to_string(field.datum.value);
  }
  sim::add_quoted(out, text, names);
}

void Entity::apply(const Entity& patch) {
  for (const auto& [attribute, datum] : patch.attributes) attributes[attribute] = datum;
  for (const auto& [attribute, value] : patch.intent) intent[attribute] = value;
  for (const EncodedField& field : patch.unknown) {
    std::erase_if(unknown, [&](const EncodedField& old) {
      return field.number != 0 ? old.number == field.number : old.name == field.name;
    });
    unknown.push_back(field);
  }
}

// An application that writes an attribute to several fields accepts only values that fit them all.
Entity make_entity(const Schema& schema, std::int64_t value) {
  Entity entity;
  for (const Field& field : schema.fields) {
    if (!field.is_written) continue;
    const Datum first{value, field.attribute, field.type, true};
    Datum& datum = entity.attributes.emplace(field.attribute, first).first->second;
    if (is_narrower(field.type, datum.range)) datum.range = field.type;
    datum.may_be_null = datum.may_be_null && field.is_nullable;
    entity.intent[field.attribute] = value;
  }
  return entity;
}

Entity without_later_features(const Schema& schema, Entity entity, Release release) {
  for (const Field& later : schema.fields) {
    const auto is_substitute = [&](const Field& field) {
      return field.attribute == later.attribute && field.is_written && field.since <= release;
    };
    if (later.since <= release || std::ranges::any_of(schema.fields, is_substitute)) continue;
    entity.attributes.erase(later.attribute);
    entity.intent.erase(later.attribute);
  }
  return entity;
}

Record encode_record(const Schema& schema, const Entity& entity, Release release) {
  Record record{schema.definition.encoding, 0, entity.unknown, entity.intent, "",
                schema.fingerprint};
  for (const Field& field : schema.fields) {
    if (!field.is_written || field.since > release) continue;
    const auto found = entity.attributes.find(field.attribute);
    const bool is_set = found != entity.attributes.end();
    if (!is_set && field.is_optional && record.encoding != Encoding::avro) continue;
    Datum datum = is_set ? found->second : Datum{0, field.attribute, field.type, true};
    datum.may_be_null = datum.may_be_null && field.is_nullable;
    record.fields.push_back({field.name, field.number, field.type, std::move(datum)});
  }
  return record;
}

Decoding decode_record(const Schema& schema, const Record& record) {
  return RecordDecoder(schema, record).decode();
}

bool label_fields(const Schema& writer, Record& record) {
  if (record.encoding != Encoding::avro) return true;
  for (EncodedField& field : record.fields) {
    const std::size_t index = field.number - 1;
    if (index >= writer.fields.size() || writer.fields[index].type != field.type) return false;
    field.name = writer.fields[index].name;
  }
  return true;
}

std::optional<std::string> find_incompatibility(const Schema& reader, const Schema& writer) {
  const Record sample = encode_record(writer, make_entity(writer, 1), kLatestRelease);
  const std::optional<Anomaly> anomaly = decode_record(reader, sample).anomaly;
  if (!anomaly || anomaly->kind > AnomalyKind::skipped) return std::nullopt;
  return anomaly->text;
}

}  // namespace ordeal::protocols::upgrades
