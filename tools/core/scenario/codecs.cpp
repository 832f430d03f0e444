#include "tools/core/scenario/codecs.hpp"

#include <algorithm>
#include <functional>

#include "sim/faults/fault_text.hpp"
#include "tools/core/scenario/arrivals.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

std::string block_list(const Strings& items) {
  std::string text;
  for (const std::string& item : items) text += "\n  - " + item;
  return text;
}

namespace as {
namespace {

// `parse` returns an optional T for an Input, and `print` formats a T.
template <class T, class Parse, class Print>
Codec bound(Codec type, Field<T> field, Parse parse, Print print) {
  return std::move(type).with([=](const Input& in) { field.set(parse(in)); },
                              [=] {
                                const std::optional<T> value = field.get();
                                return value ? std::string(print(*value)) : std::string();
                              });
}

Codec bounded(Form form, std::uint64_t minimum, std::uint64_t maximum) {
  Codec type(form);
  type.minimum = minimum;
  type.maximum = maximum;
  return type;
}

Codec one_of(const Strings& choices) {
  Codec type(Form::choice);
  type.choices = choices;
  return type;
}

}  // namespace

Codec boolean(Field<bool> field) {
  const auto parse = [](const Input& in) { return read_bool(in.document, in.value, in.subject); };
  return bound(Form::boolean, field, parse, [](bool value) { return value ? "true" : "false"; });
}

Codec flag(Field<bool> field, const char* if_true, const char* if_false) {
  const auto parse = [=](const Input& in) {
    const auto word = read_choice(in.document, in.value, in.subject, {if_true, if_false});
    return word ? std::optional(*word == if_true) : std::nullopt;
  };
  return bound(one_of({if_true, if_false}), field, parse,
               [=](bool value) { return value ? if_true : if_false; });
}

Codec count(Field<std::uint64_t> field, std::uint64_t minimum, std::uint64_t maximum) {
  return bound(
      bounded(Form::count, minimum, maximum), field,
      [=](auto& in) { return read_count(in.document, in.value, in.subject, minimum, maximum); },
      [](std::uint64_t value) { return std::to_string(value); });
}

Codec position(Field<std::uint64_t> field, bool allow_all) {
  const auto parse = [=](const Input& in) -> std::optional<std::uint64_t> {
    if (allow_all && in.value.is_scalar() && in.value.text == "all") return 0;
    return read_count(in.document, in.value, "\"nth\"", 1, 1'000'000'000);
  };
  return bound(allow_all ? any_of({count({}, 1), one_of({"all"})}) : count({}, 1), field, parse,
               [](std::uint64_t nth) { return nth == 0 ? "all" : std::to_string(nth); });
}

Codec hundredths(Field<std::int64_t> field, std::uint64_t minimum, std::uint64_t maximum) {
  const auto parse = [](auto& in) { return read_hundredths(in.document, in.value, in.subject); };
  return bound(decimal(minimum, maximum), field, parse, sim::factor_text);
}

Codec percent(Field<int> field) {
  const auto parse = [](const Input& in) { return read_percent(in.document, in.value); };
  return bound(Form::fraction, field, parse, [](int value) { return std::to_string(value) + '%'; });
}

Codec probability(Field<sim::Probability> field) {
  const auto parse = [](const Input& in) {
    const auto parts = read_fraction(in.document, in.value);
    return parts ? std::optional(sim::Probability::per_million(*parts)) : std::nullopt;
  };
  return bound(Form::fraction, field, parse, sim::percent_text);
}

Codec rate(Field<std::int64_t> per_minute) {
  const auto parse = [](const Input& in) { return read_rate(in.document, in.value); };
  return bound(Form::rate, per_minute, parse, [](std::int64_t value) {
    return value == 0 ? "unlimited" : per_minute_text(value);
  });
}

Codec size(Field<std::uint64_t> bytes, std::uint64_t minimum, std::uint64_t maximum) {
  const auto parse = [=](auto& in) { return read_size(in.document, in.value, minimum, maximum); };
  return bound(Form::size, bytes, parse, [](auto value) { return std::to_string(value) + 'B'; });
}

Codec bandwidth(Field<std::uint64_t> bytes_per_second) {
  return {Form::bandwidth,
          [=](const Input& in) { bytes_per_second.set(read_bandwidth(in.document, in.value)); }};
}

Codec drift(Field<std::int64_t> ppm) {
  const auto parse = [](const Input& in) { return read_drift(in.document, in.value); };
  return bound(Form::drift, ppm, parse, [](auto value) { return std::to_string(value) + "ppm"; });
}

Codec duration(Field<sim::Duration> field, sim::Duration minimum, sim::Duration maximum) {
  return bound(
      minimum < sim::Duration::zero() ? Form::offset : Form::duration, field,
      [=](const Input& in) { return read_duration(in.document, in.value, minimum, maximum); },
      sim::duration_text);
}

Codec duration_range(sim::Duration& from, sim::Duration& to, sim::Duration minimum) {
  const auto read = [&from, &to, minimum](const Input& in) {
    const auto range = read_duration_range(in.document, in.value, minimum);
    if (!range) return;
    from = range->min;
    to = range->max;
  };
  return {Form::duration_range, read,
          [&from, &to] { return sim::duration_text(from) + ".." + sim::duration_text(to); }};
}

Codec distribution(Field<sim::Distribution> field) {
  return bound(Form::distribution, field, read_distribution, sim::distribution_text);
}

Codec choice(Field<std::string> field, const Strings& choices) {
  const auto parse = [=](auto& in) {
    return read_choice(in.document, in.value, in.subject, choices);
  };
  return bound(one_of(choices), field, parse, std::identity());
}

Codec enumerator(Field<std::uint64_t> field, const Strings& choices) {
  const auto parse = [=](const Input& in) -> std::optional<std::uint64_t> {
    const auto word = read_choice(in.document, in.value, in.subject, choices);
    if (!word) return std::nullopt;
    return static_cast<std::uint64_t>(std::ranges::find(choices, *word) - choices.begin());
  };
  return bound(one_of(choices), field, parse, [=](std::uint64_t index) { return choices[index]; });
}

Codec text(Field<std::string> field) {
  const auto parse = [](const Input& in) { return read_text(in.document, in.value, in.subject); };
  return bound(Form::text, field, parse, std::identity());
}

Codec name(Field<std::string> field) {
  const auto parse = [](const Input& in) { return read_name(in.document, in.value, in.subject); };
  return bound(Form::name, field, parse, std::identity());
}

Codec reference(Field<std::string> field,
                std::optional<std::string> (*parse)(ParseContext&, const Value&), Form form) {
  const auto look_up = [=](const Input& in) { return parse(in.context, in.value); };
  return bound(form, field, look_up, std::identity());
}

Codec check_name(Field<std::string> field,
                 std::optional<std::string> (*parse)(ParseContext&, const Value&)) {
  const std::string name = field.get().value_or("");
  const bool is_plain = name.empty() || (is_letter(name[0]) && !is_implicit_boolean(name) &&
                                         name != "null" && has_only_word_characters(name, "-_./"));
  return is_plain ? reference(field, parse) : quoted(reference(field, parse));
}

Codec node(Field<std::string> field, bool allow_client) {
  const auto parse = [=](auto& in) { return read_node_name(in.context, in.value, allow_client); };
  return bound(Form::text, field, parse, std::identity());
}

Codec nodes(Field<Strings> field, bool allow_client) {
  return bound(
      Form::node_list, field,
      [=](auto& in) { return read_node_names(in.context, in.value, in.subject, allow_client); },
      [](const Strings& names) { return names.empty() ? "" : sim::names_text(names); });
}

Codec quoted(Codec codec) {
  codec.print = [print = std::move(codec.print)] {
    const std::string plain = print();
    return plain.empty() ? plain : yaml_quoted(plain);
  };
  return codec;
}

Codec decimal(std::uint64_t minimum, std::uint64_t maximum) {
  return bounded(Form::decimal, minimum, maximum);
}

Codec list(Codec item, std::uint64_t size_min) {
  Codec type = bounded(Form::list, size_min, 0);
  type.parts.push_back(std::move(item));
  return type;
}

Codec dictionary(Codec value) {
  Codec type(Form::dictionary);
  type.parts.push_back(std::move(value));
  return type;
}

Codec any_of(std::initializer_list<Codec> alternatives) {
  Codec type(Form::any_of);
  type.parts = std::vector<Codec>(alternatives);
  return type;
}

Codec map(const Callback<KeySet()>& keys, MapReader read) {
  const auto read_keys = [=](const Input& in) {
    const Fields fields(in.document, in.value, in.subject, keys());
    if (!fields.is_map()) return;
    if (read != nullptr) return read(in.context, fields);
    fields.read(in.context);
  };
  Codec codec(Form::map, read_keys, [=] { return keys().flow(); });
  codec.keys = keys;
  return codec;
}

Codec block(Codec codec) {
  codec.print = [keys = codec.keys] { return keys().block(); };
  return codec;
}

Codec scalar_or_map(const Codec& scalar, const Codec& keys) {
  const auto read = [of_scalar = scalar.read, of_map = keys.read](const Input& in) {
    (in.value.is_map() ? of_map : of_scalar)(in);
  };
  return any_of({scalar, keys}).with(read, keys.print);
}

Codec texts_by_name(const std::map<std::string, std::string>& texts, Codec::Reader read) {
  return dictionary(Form::text).with(std::move(read), [&texts] {
    std::string lines;
    for (const auto& entry : texts) {
      lines += "\n  " + yaml_quoted(entry.first) + ": " + yaml_quoted(entry.second);
    }
    return lines;
  });
}

}  // namespace as
}  // namespace ordeal::tools
