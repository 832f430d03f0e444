#pragma once
// Defines the types that declare a flag and its use by a command. The vocabulary is in flags.hpp.

#include <string_view>

namespace ordeal::tools {

/// One flag of the vocabulary. Its name, value syntax and meaning are the same in every command.
///
/// `choices` and `suggestions` are words separated by spaces. Among the suggestions, <files> stands
/// for paths, <topics> for the topics of `sim list`, and <TOPIC> for the names in one of them.
struct Flag {
  std::string_view name = {};   ///< such as "--jobs"
  std::string_view value = {};  ///< the value's placeholder, such as "N"; empty if it takes none
  std::string_view about = {};
  std::string_view choices = {};      ///< if not empty, any other value is a usage error
  std::string_view suggestions = {};  ///< for shell completion only
  std::string_view short_name = {};   ///< such as "-j"
  bool is_repeatable = false;         ///< otherwise a second value is a usage error
};

/// A flag as one command declares it. Each function returns a copy with one member replaced.
struct FlagUse {
  /// `specific_about`, if not empty, replaces the description. `declared` must be a constant.
  constexpr FlagUse(const Flag& declared, std::string_view specific_about = {})  // NOLINT
      : flag(&declared),
        about(specific_about.empty() ? declared.about : specific_about),
        choices(declared.choices),
        suggestions(declared.suggestions),
        is_repeatable(declared.is_repeatable) {}

  constexpr FlagUse one_of(std::string_view words) const { return with(&FlagUse::choices, words); }
  constexpr FlagUse suggesting(std::string_view words) const {
    return with(&FlagUse::suggestions, words);
  }
  constexpr FlagUse formerly(std::string_view name) const {
    return with(&FlagUse::former_name, name);
  }
  constexpr FlagUse repeatable() const {
    FlagUse copy = *this;
    copy.is_repeatable = true;
    return copy;
  }

  const Flag* flag;
  std::string_view about;
  std::string_view choices;
  std::string_view suggestions;
  /// The command's name for this flag in version 0.2. Its error message suggests the present name.
  std::string_view former_name = {};
  bool is_repeatable;

 private:
  constexpr FlagUse with(std::string_view FlagUse::*member, std::string_view text) const {
    FlagUse copy = *this;
    copy.*member = text;
    return copy;
  }
};

}  // namespace ordeal::tools
