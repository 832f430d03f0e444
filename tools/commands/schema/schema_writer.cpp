#include "tools/commands/schema/schema_writer.hpp"

#include <cctype>

namespace ordeal::tools::schema {
namespace {

// Returns `type` with further keywords, which take precedence.
Json with(Json type, const Json& keywords) {
  type.update(keywords);
  return type;
}

// A string that matches `regex`. `expected` describes it in errors.
Json pattern(const std::string& regex, const std::string& expected, const char* keywords = "{}") {
  return with({{"type", "string"},
               {"pattern", "^(" + regex + ")$"},
               {"errorMessage", "Expected " + expected + '.'}},
              Json::parse(keywords));
}

// Returns the schemas of the forms that have no parameters.
const std::map<Form, Json>& scalar_schemas() {
  // Only zero may have a minus sign.
  static const std::string duration = "([0-9]+\\.?[0-9]*|\\.[0-9]+|-[0.]+)(ns|us|ms|s|m|h)";
  static const std::string size = "[0-9]+(B|kB|KiB|MB|MiB)";
  // If "boolean" were in `type`, editors would suggest true and false for every scalar.
  static const Json scalar =
      Json::parse(R"({"if": {"type": "boolean"}, "else": {"type": ["string", "number"]}})");
  static const std::map<Form, Json> schemas = {
      {Form::any, Json::object()},
      {Form::null, Json::parse(R"({"type": "null"})")},
      {Form::scalar, scalar},
      {Form::text, with(scalar, {{"minLength", 1}})},
      {Form::name, pattern("[A-Za-z_][A-Za-z0-9_.-]*",
                           "a name: a letter, then letters, digits, '_', '-' and '.'")},
      {Form::boolean, pattern("true|false", "true or false", R"({"type": ["boolean", "string"]})")},
      {Form::count_range, pattern("[0-9]+(\\.\\.[0-9]+)?", "an integer or a range such as 1..200",
                                  R"({"type": ["integer", "string"], "minimum": 0})")},
      {Form::fraction,
       pattern("0*(100(\\.0+)?|[0-9]?[0-9](\\.[0-9]+)?)%|0*(1(\\.0+)?|0(\\.[0-9]+)?)",
               "a fraction from 0% to 100%, or from 0 to 1",
               R"({"type": ["string", "number"], "minimum": 0, "maximum": 1})")},
      {Form::duration, pattern(duration, "a duration such as 5ms")},
      {Form::offset, pattern("-?" + duration, "a duration such as 5s or -5s")},
      {Form::duration_range,
       pattern(duration + "(\\.\\." + duration + ")?", "a duration or a range such as 1ms..5ms")},
      {Form::rate, pattern("[0-9]+(\\.[0-9]+)?/(s|min)|unlimited",
                           "a rate such as 20/s, 300/min or unlimited")},
      {Form::size, pattern(size, "a size such as 64KiB")},
      {Form::bandwidth, pattern(size + "/s", "a bandwidth such as 20kB/s")},
      {Form::drift, pattern("[+-]?[0-9]+ppm", "a drift such as 100ppm or -50ppm")},
      {Form::link, pattern("[^>]+>.+", "a link such as n1>n3")}};
  return schemas;
}

Json number(const Codec& type) {
  if (type.form == Form::decimal) {
    return with(pattern("[0-9]*\\.?[0-9]*", "a number", R"({"type": ["number", "string"]})"),
                {{"minimum", static_cast<double>(type.minimum)},
                 {"maximum", static_cast<double>(type.maximum)}});
  }
  Json schema = pattern("[0-9]+", "an integer", R"({"type": ["integer", "string"]})");
  schema["minimum"] = type.minimum;
  if (type.maximum != UINT64_MAX) schema["maximum"] = type.maximum;
  return schema;
}

// Returns a schema with one keyword, or with none if `part` allows any value.
Json applying(const char* keyword, const Json& part) {
  Json schema = Json::object();
  if (!part.empty()) schema[keyword] = part;
  return schema;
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

}  // namespace

// Without quotes, YAML reads some choices as numbers, and YAML 1.1 reads `on` and `off` as
// booleans.
Json choice(const Strings& choices, const Strings& descriptions) {
  if (choices.empty()) return {{"not", Json::object()}};  // An empty enum is not valid JSON Schema.
  const Json strings = with({{"enum", choices}}, applying("enumDescriptions", descriptions));
  std::vector<Json> implicit;
  for (const std::string& token : choices) {
    const Json parsed = Json::parse(token, nullptr, /*allow_exceptions=*/false);
    if (parsed.is_number()) implicit.push_back(applying("const", parsed));
  }
  if (std::ranges::any_of(choices, is_implicit_boolean))
    implicit.push_back(applying("type", "boolean"));
  return implicit.empty() ? strings : any_of({strings, unsuggested(any_of(implicit))});
}

Json list(const Json& item, std::uint64_t size_min) {
  Json schema = {{"type", "array"}, {"items", item.is_null() ? Json::object() : item}};
  if (size_min > 0) schema["minItems"] = size_min;
  return schema;
}

Json dictionary(const Json& value) {
  return with({{"type", "object"}}, applying("additionalProperties", value));
}

Json open_map(const Json& properties) {
  return with(dictionary({}), applying("properties", properties));
}

Json having(const std::string& name, const Json& value) {
  return with(open_map(applying(name.c_str(), value)), applying("required", Strings{name}));
}

Json having_one(const Strings& names) {
  Json schema;
  for (const std::string& name : names) schema["oneOf"].push_back(having(name));
  return schema;
}

Json any_of(const std::vector<Json>& alternatives) { return applying("anyOf", alternatives); }
Json all_of(const std::vector<Json>& parts) { return applying("allOf", parts); }

Json when(const Json& condition, const Json& then, const Json& otherwise) {
  return with(applying("if", condition), with(applying("then", then), applying("else", otherwise)));
}

Json time_or(const Json& time, const Json& other) {
  return when(applying("type", "number"), time, any_of({time, other}));
}

Json unsuggested(const Json& type) { return applying("not", applying("not", type)); }

std::string form_name(Form form) {
  // clang-format off
  constexpr const char* kNames[] = {
      "any", "null", "scalar", "text", "name", "boolean", "count_range", "fraction", "duration",
      "offset", "duration_range", "rate", "size", "bandwidth", "drift", "link", "integer", "number",
      "choice", "list", "dictionary", "any_of", "map", "map", "distribution", "target", "node_list",
      "at", "result", "nodes", "clients", "version", "map", "workload", "fault", "step", "check"};
  // clang-format on
  static_assert(std::size(kNames) == static_cast<std::size_t>(Form::check) + 1);
  return kNames[static_cast<std::size_t>(form)];
}

Json Writer::of(const Codec& type) {
  using enum Form;
  constexpr std::array kDefinedOnce = {text,     name,   boolean,        fraction,
                                       duration, offset, duration_range, rate};
  const bool is_named = type.form > single_key || std::ranges::contains(kDefinedOnce, type.form);
  if (type.id.empty() && !is_named) return unnamed(type);
  return named(type.id.empty() ? form_name(type.form) : type.id, [&] { return unnamed(type); });
}

Json Writer::unnamed(const Codec& type) {
  if (scalar_schemas().contains(type.form)) return scalar_schemas().at(type.form);
  std::vector<Json> parts;
  for (const Codec& part : type.parts) parts.push_back(of(part));
  switch (type.form) {
    case Form::count:
    case Form::decimal:
      return number(type);
    case Form::choice:
      return choice(type.choices);
    case Form::list:
      return list(parts.front(), type.minimum);
    case Form::dictionary:
      return dictionary(parts.front());
    case Form::any_of:
      return any_of(parts);
    case Form::map:
      return map(type.keys());
    case Form::single_key:
      return single_key(type.keys());
    default:
      return composite(type);
  }
}

Json Writer::map(const KeySet& keys, const Json& others) {
  Json schema = dictionary(others);
  for (const KeySpec& spec : keys.keys()) {
    const Json value = of(spec.codec);
    if (!spec.alias_of.empty()) {  // Editors suggest only `properties`.
      schema["patternProperties"]['^' + spec.name + '$'] = value;
      schema["dependencies"][spec.name]["not"]["required"].push_back(spec.alias_of);
      continue;
    }
    const std::string about =
        spec.about + (spec.default_text.empty() ? "" : "; default: " + spec.default_text);
    schema["properties"][spec.name] =
        about.empty() ? value : with(applying("description", about), value);
    if (spec.is_required) schema["required"].push_back(spec.name);
  }
  return schema;
}

Json Writer::single_key(const KeySet& keys) {
  return with(map(keys), {{"minProperties", 1}, {"maxProperties", 1}});
}

Json Writer::named(const std::string& id, const std::function<Json()>& make) {
  if (!definitions.contains(id)) {
    definitions[id] = Json::object();  // This ends the recursion of a type that refers to itself.
    Json defined = make();
    definitions[id] = std::move(defined);
  }
  return applying("$ref", reference_to(id));
}

}  // namespace ordeal::tools::schema
