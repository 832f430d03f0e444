#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/formats/line_scanner.hpp"
#include "checkers/formats/plain_event.hpp"

namespace ordeal::checkers {

/// A strict parser for a line that holds exactly one JSON object. It is used for Ordeal's own
/// files, where a missing comma indicates corruption. JSON from other recorders is read by the
/// lenient EdnScanner.
class JsonLine {
 public:
  struct Member {
    std::string_view text;  ///< source text; empty if the member is absent
    Value value;
    /// If no Value can represent the member, describes its type: "a boolean", "an object", ...
    std::string_view instead;
  };
  /// An unknown or duplicate member.
  struct Extra {
    std::string name;
    std::size_t at = 0;  ///< byte offset of its value in the line
  };

  /// Extracts the members listed in `names`. If member "f" is "txn", the lists in a subsequent
  /// "value" are not interned; see ValuePool::unindexed_list().
  JsonLine(const LineScanner& line, ValuePool& pool, std::span<const std::string_view> names)
      : line_(line), pool_(pool), names_(names), members_(names.size()) {}

  /// Parses the current line, or throws ReadError. The members are valid as long as the line is.
  void parse();
  /// Like parse(), for a line that consists of `event`.
  /// REQUIRES: the constructor's `names` begin with those of PlainEvent::Name.
  void assign(const PlainEvent& event);
  /// Returns the member at index `name` of the constructor's `names`.
  const Member& operator[](std::size_t name) const { return members_[name]; }
  const std::vector<Extra>& extras() const { return extras_; }

  /// Throws a ReadError located at the member's value, or at the start of the line if the member is
  /// absent.
  template <class... Texts>
  [[noreturn]] void refuse(std::size_t name, const Texts&... texts) const {
    const std::string_view text = members_[name].text;
    line_.refuse_at(text.empty() ? 0 : byte_at(text.data()), texts...);
  }

 private:
  std::size_t byte_at(const char* at) const {
    return static_cast<std::size_t>(at - line_.text().data());
  }
  [[noreturn]] void refuse_syntax() const;
  char peek();
  bool take(char c);
  bool has_next(char close, bool is_first);
  std::string_view string();
  std::size_t read_member(std::size_t expected);
  Value value(Member* member, int depth);
  Value nested(Member* member, int depth);
  Value rare_number(Member* member);

  const LineScanner& line_;
  ValuePool& pool_;
  std::span<const std::string_view> names_;
  std::vector<Member> members_;
  std::vector<Extra> extras_;
  const char* at_ = nullptr;
  const char* end_ = nullptr;
  bool is_transaction_ = false;
  int indexed_from_ = 0;      // minimum depth of interned lists
  std::vector<Value> stack_;  // elements of the currently open lists
  std::string decoded_;
};

}  // namespace ordeal::checkers
