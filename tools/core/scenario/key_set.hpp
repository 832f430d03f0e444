#pragma once
// Defines the declaration of a YAML key. Parsing (fields.hpp), printing, `sim schema` and the
// reference of keys all follow from it. The keys of a map are declared by a function that binds
// them to the members of an object:
//
//   KeySet burst_keys(Burst& burst) {
//     return {key("at", as::duration(burst.at), "the time of the burst").required("at: 5s"),
//             key("count", as::count(burst.count, 1, 1'000), "the number of requests")};
//   }

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/core/scenario/document.hpp"
#include "tools/core/support/callback.hpp"

namespace ordeal::tools {

class KeySet;
struct ParseContext;

using Strings = std::vector<std::string>;

/// A value that is being parsed.
struct Input {
  ParseContext& context;
  Document& document;
  const Value& value;
  std::string subject;  ///< Names the value in messages.

  /// Reports an error at the value.
  void error(std::string_view code, std::string message, std::string help = "") const;
  /// Returns the input for an item or a key of the value.
  Input of_part(const Value& part) const { return {context, document, part, subject}; }
};

/// The syntax of a value. tools/commands/schema translates each form into JSON Schema.
enum class Form : std::uint8_t {
  // clang-format off
  // Scalars. Unlike a `text`, a `scalar` may be empty. An `offset` is a signed duration.
  any, null, scalar, text, name, boolean, count_range, fraction, duration, offset, duration_range,
  rate, size, bandwidth, drift, link,
  // These have parameters in the Codec.
  count, decimal, choice, list, dictionary, any_of, map, single_key,
  // These have alternatives, or keys that depend on a registry.
  distribution, target, node_list, start, result, nodes, clients, version, section, workload,
  fault, step, check,
  // clang-format on
};

/// The type of a value, with the functions that parse it into a variable and print that variable.
/// codecs.hpp has the common ones.
struct Codec {
  using Reader = Callback<void(const Input&)>;  ///< Reports errors to the document.
  /// Returns YAML, which begins with a newline if it is a block, or "" to omit the key.
  using Printer = Callback<std::string()>;

  Codec(Form syntax = Form::any, Reader reader = {}, Printer printer = {});  // NOLINT: implicit

  /// Returns this type with other functions.
  Codec with(Reader reader, Printer printer = {}) &&;
  /// Returns the functions of this codec with the type of `type`.
  Codec typed(Codec type) &&;
  /// Lets the schema define this type once, under the unique name `name`.
  Codec named(std::string name) &&;

  Form form;
  Reader read;                ///< Null if the parser of the map handles the key.
  Printer print;              ///< Null if the key is printed in another way, or never.
  std::uint64_t minimum = 0;  ///< The bounds of a number. A list has at least `minimum` items.
  std::uint64_t maximum = 0;
  Strings choices;
  std::vector<Codec> parts;  ///< The alternatives, or the item of a list or dictionary.
  Callback<KeySet()> keys;   ///< Returns the keys of a map.
  std::string id;
};

/// Declares one key of a map.
struct KeySpec {
  /// Requires the key if `condition` holds. The error for omitting it shows `shown`.
  KeySpec&& required(std::string_view shown, bool condition = true) &&;
  /// Names the value in messages. The default is the key in quotation marks.
  KeySpec&& called(std::string_view description) &&;
  /// Describes the default for editors and the reference, e.g. "the file name".
  KeySpec&& by_default(std::string_view description) &&;
  /// Runs `check` after a valid value has been parsed.
  KeySpec&& then(Codec::Reader check) &&;
  KeySpec&& printed_if(bool condition) &&;

  std::string name;
  Codec codec = {};
  std::string about = {};  ///< A one-line description, which editors show.
  bool is_required = false;
  bool is_printed = true;
  std::string example = {};
  std::string subject = {};
  std::string default_text = {};
  Codec::Reader validate = {};
  /// If not empty, `name` is a former name of this key. It is accepted, but never listed or
  /// suggested.
  std::string alias_of = {};
};

/// Declares an optional key.
KeySpec key(std::string_view name, Codec codec, std::string_view about = "");

/// The keys that a map may have, in the order in which they are parsed, printed and listed. It
/// must not outlive the variables to which they are bound.
class KeySet {
 public:
  KeySet();
  KeySet(std::initializer_list<KeySpec> keys);
  /// Returns untyped keys for a YAML file that is not a scenario and has no schema.
  static KeySet of_other_format(const Strings& names);

  /// Returns the keys called `names`, in that order. REQUIRES: all of them are in this set.
  KeySet only(const Strings& names) const;
  /// Returns the key or alias called `name`, or null if there is none.
  const KeySpec* find(std::string_view name) const;
  /// Returns the names of the keys, without the aliases.
  Strings names() const;
  const std::vector<KeySpec>& keys() const { return keys_; }
  std::vector<KeySpec>& keys() { return keys_; }

  /// These functions skip a key whose name is taken.
  void add(KeySpec spec);
  void add_all(KeySet others);
  /// REQUIRES: the key `name` is in this set, is optional, and has no other alias.
  void add_alias(std::string_view alias, const std::string& name);
  /// Makes the keys `names` change places, so that they are printed in this order. The printed
  /// text must never change, because its hash names run folders.
  void set_print_order(Strings names) { print_order_ = std::move(names); }

  /// Returns the name and the YAML value of each key that is printed.
  std::vector<std::pair<std::string, std::string>> entries() const;
  /// Formats the entries as "a: 1, b: 2", or with another separator.
  std::string text(const std::string& separator = ", ") const;
  /// Formats the entries as a map in flow style: "{a: 1, b: 2}".
  std::string flow() const { return '{' + text() + '}'; }
  /// Formats the entries as the block under a key: "\n  a: 1\n  b: 2".
  std::string block() const;

 private:
  std::vector<KeySpec> keys_;
  Strings print_order_;
};

}  // namespace ordeal::tools
