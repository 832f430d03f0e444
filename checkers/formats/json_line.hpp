#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/formats/line_scanner.hpp"

namespace ordeal::checkers {

// Takes apart a line that is one JSON object, and refuses any other line. EdnScanner reads the JSON
// of other recorders and is lenient; this is for our own files, where a lost comma means damage.
class JsonLine {
 public:
  struct Member {
    std::string_view text;  // as it is written; empty if the member is absent
    Value value;
    std::string_view instead;  // "a boolean", "an object", ...: it holds what no Value can hold
  };
  // A member whose name is unknown, or was given before.
  struct Extra {
    std::string name;
    std::size_t at = 0;  // the byte of the line where its value begins
  };

  // Keeps the members with these names. If the member "f" is "txn", the lists of a later "value"
  // are not indexed; see ValuePool::unindexed_list().
  JsonLine(const LineScanner& line, ValuePool& pool, std::span<const std::string_view> names)
      : line_(line), pool_(pool), names_(names), members_(names.size()) {}

  // Reads the current line. The members are valid as long as the line is.
  void parse();
  const Member& operator[](std::size_t name) const { return members_[name]; }
  const std::vector<Extra>& extras() const { return extras_; }

  // Refuses the value of a member, or the line if the member is absent.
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
  bool goes_on(char close, bool is_first);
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
  int indexed_from_ = 0;      // the least depth of the lists that are indexed
  std::vector<Value> stack_;  // elements of the lists that are open
  std::string decoded_;
};

}  // namespace ordeal::checkers
