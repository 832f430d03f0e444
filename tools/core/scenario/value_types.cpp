#include "tools/core/scenario/value_types.hpp"

#include <cctype>
#include <nlohmann/json.hpp>

#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/values.hpp"

// `enumDescriptions` and `errorMessage` are extensions that yaml-language-server displays.
// Other validators ignore them.

namespace ordeal::tools::types {
namespace {

constexpr const char* kDecimal = "[0-9]+(\\.[0-9]+)?";
// Only zero may have a minus sign.
constexpr const char* kDuration = "([0-9]+\\.?[0-9]*|\\.[0-9]+|-[0.]+)(ns|us|ms|s|m|h)";
constexpr const char* kSize = "[0-9]+(B|kB|KiB|MB|MiB)";

// Returns the type whose schema is the JSON text `keywords`.
ValueType literal(const char* keywords) {
  return {[=](Json& schema, Json&) { schema.update(Json::parse(keywords)); }};
}

// Returns `type` with further keywords, which take precedence.
ValueType with(const ValueType& type, const ValueType& keywords) {
  return {[=](Json& schema, Json& definitions) {
    type.write(schema, definitions);
    keywords.write(schema, definitions);
  }};
}

// Returns the type that has the one keyword `keyword`, whose value is the schema of `part`.
ValueType applying(const char* keyword, const ValueType& part) {
  return {[=](Json& schema, Json& definitions) {
    if (part.write) schema[keyword] = schema_of(part, definitions);
  }};
}

ValueType combining(const char* keyword, const std::vector<ValueType>& parts) {
  return {[=](Json& schema, Json& definitions) {
    for (const ValueType& part : parts) schema[keyword].push_back(schema_of(part, definitions));
  }};
}

std::vector<ValueType> having_each(const std::vector<std::string>& keys) {
  std::vector<ValueType> alternatives;
  for (const std::string& key : keys) alternatives.push_back(having(key));
  return alternatives;
}

ValueType named_pattern(const char* id, const std::string& regex, const char* expected) {
  return named(id, [=] { return pattern(regex, expected); });
}

// Returns the URI of a definition. `id` may contain the name of a user's protocol or workload.
std::string reference_to(const std::string& id) {
  constexpr std::string_view kHexDigits = "0123456789ABCDEF";
  std::string uri = "#/definitions/";
  for (const char c : (Json::json_pointer() / id).to_string().substr(1)) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_unreserved =
        (byte < 0x80 && std::isalnum(byte) != 0) || c == '_' || c == '-' || c == '.' || c == '~';
    uri += is_unreserved ? std::string{c}
                         : std::string{'%', kHexDigits[byte / 16], kHexDigits[byte % 16]};
  }
  return uri;
}

// Returns the numbers and booleans as which YAML reads `choices` if they have no quotes. YAML 1.1
// also reads `on` and `off` as booleans.
Json implicit_values(const std::vector<std::string>& choices) {
  Json values = Json::array();
  bool has_boolean = false;
  for (const std::string& token : choices) {
    const Json parsed = Json::parse(token, nullptr, /*allow_exceptions=*/false);
    if (parsed.is_number()) values.push_back({{"const", parsed}});
    has_boolean = has_boolean || is_implicit_boolean(token);
  }
  if (has_boolean) values.push_back({{"type", "boolean"}});
  return values;
}

}  // namespace

Json schema_of(const ValueType& type, Json& definitions) {
  Json schema = Json::object();
  if (type.write) type.write(schema, definitions);
  return schema;
}

ValueType null() { return literal(R"({"type": "null"})"); }

ValueType scalar() {
  // If "boolean" were in `type`, editors would suggest true and false for every scalar.
  return when(literal(R"({"type": "boolean"})"), {}, literal(R"({"type": ["string", "number"]})"));
}

ValueType text() {
  return named("text", [] { return with(scalar(), literal(R"({"minLength": 1})")); });
}

ValueType name() {
  return named_pattern("name", "[A-Za-z_][A-Za-z0-9_.-]*",
                       "a name: a letter, then letters, digits, '_', '-' and '.'");
}

ValueType boolean() {
  return named("boolean", [] {
    return with(pattern("true|false", "true or false"),
                literal(R"({"type": ["boolean", "string"]})"));
  });
}

ValueType count(std::uint64_t minimum, std::uint64_t maximum) {
  const auto write = [=](Json& schema, Json& definitions) {
    pattern("[0-9]+", "an integer").write(schema, definitions);
    schema["type"] = Json::array({"integer", "string"});
    schema["minimum"] = minimum;
    if (maximum != std::numeric_limits<std::uint64_t>::max()) schema["maximum"] = maximum;
  };
  return {write, {}, minimum, maximum};
}

ValueType count_range() {
  return with(pattern("[0-9]+(\\.\\.[0-9]+)?", "an integer or a range such as 1..200"),
              literal(R"({"type": ["integer", "string"], "minimum": 0})"));
}

ValueType decimal(double minimum, double maximum) {
  return {[=](Json& schema, Json& definitions) {
    pattern("[0-9]*\\.?[0-9]*", "a number").write(schema, definitions);
    schema["type"] = Json::array({"number", "string"});
    schema["minimum"] = minimum;
    schema["maximum"] = maximum;
  }};
}

ValueType fraction() {
  return named("fraction", [] {
    return with(pattern("0*(100(\\.0+)?|[0-9]?[0-9](\\.[0-9]+)?)%|0*(1(\\.0+)?|0(\\.[0-9]+)?)",
                        "a fraction from 0% to 100%, or from 0 to 1"),
                literal(R"({"type": ["string", "number"], "minimum": 0, "maximum": 1})"));
  });
}

ValueType duration() { return named_pattern("duration", kDuration, "a duration such as 5ms"); }

ValueType offset() {
  return named_pattern("offset", std::string("-?") + kDuration, "a duration such as 5s or -5s");
}

ValueType duration_range() {
  return named_pattern("duration_range", std::string(kDuration) + "(\\.\\." + kDuration + ")?",
                       "a duration or a range such as 1ms..5ms");
}

ValueType rate() {
  return named_pattern("rate", std::string(kDecimal) + "/(s|min)|unlimited",
                       "a rate such as 20/s, 300/min or unlimited");
}

ValueType size() { return pattern(kSize, "a size such as 64KiB"); }
ValueType bandwidth() { return pattern(std::string(kSize) + "/s", "a bandwidth such as 20kB/s"); }
ValueType drift() { return pattern("[+-]?[0-9]+ppm", "a drift such as 100ppm or -50ppm"); }

ValueType pattern(const std::string& regex, const std::string& expected) {
  return {[=](Json& schema, Json&) {
    schema["type"] = "string";
    schema["pattern"] = "^(" + regex + ")$";
    schema["errorMessage"] = "Expected " + expected + '.';
  }};
}

ValueType choice(const std::vector<std::string>& choices,
                 const std::vector<std::string>& descriptions) {
  const auto write = [=](Json& schema, Json&) {
    if (choices.empty()) {
      schema["not"] = Json::object();  // an empty enum is not valid JSON Schema
      return;
    }
    Json strings = {{"enum", choices}};
    if (!descriptions.empty()) strings["enumDescriptions"] = descriptions;
    const Json implicit = implicit_values(choices);
    if (implicit.empty()) return schema.update(strings);
    schema["anyOf"] = Json::array({strings, Json::object()});
    schema["anyOf"][1]["not"]["not"]["anyOf"] = implicit;  // as in unsuggested()
  };
  return {write, choices};
}

ValueType list(const ValueType& item, std::size_t size_min) {
  return {[=](Json& schema, Json& definitions) {
    schema["type"] = "array";
    if (size_min > 0) schema["minItems"] = size_min;
    schema["items"] = schema_of(item, definitions);
  }};
}

ValueType one_or_list(const ValueType& item) { return any_of({item, list(item)}); }

ValueType map(const KeySet& keys) {
  return with(open_map(keys.keys()), literal(R"({"additionalProperties": false})"));
}

ValueType single_key(const KeySet& keys) {
  return with(map(keys), literal(R"({"minProperties": 1, "maxProperties": 1})"));
}

ValueType open_map(const std::vector<KeySpec>& keys, const ValueType& others) {
  return {[=](Json& schema, Json& definitions) {
    schema["type"] = "object";
    for (const KeySpec& key : keys) {
      if (!key.alias_of.empty()) {  // editors suggest only `properties`
        schema["patternProperties"]['^' + key.name + '$'] = schema_of(key.type, definitions);
        schema["dependencies"][key.name]["not"]["required"].push_back(key.alias_of);
        continue;
      }
      Json property = Json::object();
      if (!key.about.empty()) property["description"] = key.about;
      property.update(schema_of(key.type, definitions));
      schema["properties"][key.name] = std::move(property);
    }
    for (const KeySpec& key : keys) {
      if (key.is_required) schema["required"].push_back(key.name);
    }
    applying("additionalProperties", others).write(schema, definitions);
  }};
}

ValueType dictionary(const ValueType& value) { return open_map({}, value); }

ValueType having(const std::string& key, const ValueType& value) {
  return {[=](Json& schema, Json& definitions) {
    schema["type"] = "object";
    schema["required"].push_back(key);
    if (value.write) schema["properties"][key] = schema_of(value, definitions);
  }};
}

ValueType having_one(const std::vector<std::string>& keys) {
  return combining("oneOf", having_each(keys));
}

ValueType any_of(const std::vector<ValueType>& alternatives) {
  return combining("anyOf", alternatives);
}

ValueType time_or(const ValueType& time, const ValueType& other) {
  return when(literal(R"({"type": "number"})"), time, any_of({time, other}));
}

ValueType all_of(const std::vector<ValueType>& parts) { return combining("allOf", parts); }

ValueType when(const ValueType& condition, const ValueType& then, const ValueType& otherwise) {
  return with(applying("if", condition), with(applying("then", then), applying("else", otherwise)));
}

ValueType by_key(const std::vector<KeySpec>& forms, const KeySet& all_keys) {
  std::vector<std::string> keys;
  std::vector<ValueType> cases;
  for (const KeySpec& form : forms) {
    keys.push_back(form.name);
    cases.push_back(when(having(form.name), form.type));
  }
  const ValueType has_form = any_of(having_each(keys));
  const ValueType missing = {[=](Json& schema, Json&) {
    schema["required"].push_back(keys.front());
    schema["errorMessage"] = "Expected one of these keys: " + comma_list(keys) + '.';
  }};
  return when(has_form, all_of(cases), all_of({map(all_keys), when(dictionary({}), missing)}));
}

ValueType unsuggested(const ValueType& type) { return applying("not", applying("not", type)); }

ValueType suggesting(const ValueType& type, const std::vector<std::string>& examples) {
  return with(type, {[=](Json& schema, Json&) { schema["examples"] = examples; }});
}

ValueType named(const std::string& id, const std::function<ValueType()>& make) {
  return {[=](Json& schema, Json& definitions) {
    schema["$ref"] = reference_to(id);
    if (definitions.contains(id)) return;
    definitions[id] = Json::object();  // ends the recursion of a type that refers to itself
    Json defined = schema_of(make(), definitions);
    definitions[id] = std::move(defined);
  }};
}

}  // namespace ordeal::tools::types
