#include "protocols/api/vocabulary.hpp"

#include <algorithm>

namespace ordeal::protocols {
namespace {

void add_if_missing(std::vector<std::string>& names, std::string_view name) {
  if (!name.empty() && std::find(names.begin(), names.end(), name) == names.end())
    names.emplace_back(name);
}

}  // namespace

void Vocabulary::add_messages(const std::vector<std::string>& names) {
  for (const std::string& name : names) add_if_missing(messages, name);
}

std::vector<std::string> vocabulary_detail::with_replies(
    std::initializer_list<MessageName> messages, std::initializer_list<std::string_view> placed) {
  std::vector<std::string> names;
  std::string_view pending_reply;
  for (const MessageName& message : messages) {
    if (std::find(names.begin(), names.end(), message.name) != names.end()) continue;
    if (message.reply != pending_reply) add_if_missing(names, pending_reply);
    add_if_missing(names, message.name);
    const bool is_placed = std::find(placed.begin(), placed.end(), message.reply) != placed.end();
    pending_reply = is_placed ? std::string_view() : message.reply;
  }
  add_if_missing(names, pending_reply);
  for (const std::string_view name : placed) add_if_missing(names, name);
  return names;
}

}  // namespace ordeal::protocols
