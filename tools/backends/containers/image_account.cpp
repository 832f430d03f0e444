// Looks up users and groups in an image. Source: passwd(5) and group(5).

#include <algorithm>
#include <optional>

#include "tools/backends/containers/image.hpp"
#include "tools/backends/containers/image_files.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// A line of /etc/passwd or /etc/group. Both have the name in field 0 and the id in field 2.
using AccountRecord = std::vector<std::string>;

std::optional<std::uint32_t> numeric_id(const std::string& text) {
  std::uint64_t id = 0;
  if (!parse_unsigned(text, id) || id >= UINT32_MAX) return std::nullopt;
  return static_cast<std::uint32_t>(id);
}

// Returns the valid lines of the image's `file`, each padded to the seven fields of /etc/passwd.
std::vector<AccountRecord> read_account_records(const Image& image, const char* file) {
  const std::filesystem::path path =
      image.root / resolve_in_image(image.root, file).relative_path();
  std::vector<AccountRecord> records;
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return records;
  for (const std::string& line : split_at(read_file_or_empty(path), '\n')) {
    AccountRecord record = split_at(line, ':');
    record.resize(7);
    if (!line.starts_with('#') && numeric_id(record[2])) records.push_back(std::move(record));
  }
  return records;
}

const AccountRecord* find_account_record(const std::vector<AccountRecord>& records,
                                         const std::string& name_or_id) {
  const auto id = numeric_id(name_or_id);
  const auto found = std::ranges::find_if(records, [&](const AccountRecord& record) {
    return id ? numeric_id(record[2]) == id : record[0] == name_or_id;
  });
  return found == records.end() ? nullptr : &*found;
}

// Returns the id that `name_or_id` stands for. A number needs no record.
Result<std::uint32_t> account_id(const std::vector<AccountRecord>& records,
                                 const std::string& name_or_id, const std::string& kind) {
  const AccountRecord* record = find_account_record(records, name_or_id);
  if (const auto id = numeric_id(record != nullptr ? (*record)[2] : name_or_id)) return *id;
  if (name_or_id == "root") return 0U;
  return Error{ExitCode::invalid_file, "the image has no " + kind + " \"" + name_or_id +
                                           "\": use a name that it defines, or a numeric id"};
}

std::vector<std::uint32_t> groups_with_member(const std::vector<AccountRecord>& groups,
                                              const std::string& user) {
  std::vector<std::uint32_t> ids;
  for (const AccountRecord& group : groups) {
    if (std::ranges::contains(split_at_commas(group[3]), user)) {
      ids.push_back(numeric_id(group[2]).value_or(0));
    }
  }
  return ids;
}

}  // namespace

Result<Account> find_account(const Image& image, const std::string& user) {
  std::vector<std::string> names = split_at(user, ':');
  names.resize(2);
  if (names[0].empty()) names[0] = "0";
  const auto users = read_account_records(image, "/etc/passwd");
  const auto groups = read_account_records(image, "/etc/group");
  Account account;
  account.user = ORDEAL_TRY(account_id(users, names[0], "user"));
  if (const AccountRecord* record = find_account_record(users, names[0])) {
    account.group = numeric_id((*record)[3]).value_or(0);
    if (!(*record)[5].empty()) account.home = (*record)[5];
    if (names[1].empty()) account.groups = groups_with_member(groups, (*record)[0]);
  }
  if (!names[1].empty()) account.group = ORDEAL_TRY(account_id(groups, names[1], "group"));
  return account;
}

}  // namespace ordeal::tools
