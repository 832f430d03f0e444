#include "tools/backends/maelstrom/response_field.hpp"

#include <limits>

namespace ordeal::tools {

ResponseField::ResponseField(const Json& response, const std::string& name,
                             const std::string& content)
    : name_('"' + name + '"'), expected_("a field " + name_ + " with " + content) {
  const auto found = response.find(name);
  if (found == response.end()) throw UnexpectedResponse("without the field " + name_, expected_);
  value_ = &*found;
}

std::int64_t ResponseField::integer() const {
  if (!value_->is_number()) reject_type();
  constexpr double kExactMax = 0x1p53;
  constexpr std::uint64_t kMax = std::numeric_limits<std::int64_t>::max();
  const double number = value_->get<double>();
  const bool is_too_large = value_->is_number_float() ? number > kExactMax || number < -kExactMax
                                                      : value_->is_number_unsigned() &&
                                                            value_->get<std::uint64_t>() > kMax;
  if (is_too_large) reject("a number that is too large");
  const auto integral = value_->get<std::int64_t>();
  if (value_->is_number_float() && static_cast<double>(integral) != number) reject("a fraction");
  return integral;
}

std::vector<ResponseField> ResponseField::list() const {
  if (!value_->is_array() && !value_->is_null()) reject_type();
  std::vector<ResponseField> elements;
  for (const Json& element : *value_) elements.push_back(nested(element));
  return elements;
}

std::vector<ResponseField> ResponseField::list(std::size_t size) const {
  if (!value_->is_array()) reject_type();
  if (value_->size() != size) reject("a list of the wrong length");
  return list();
}

std::vector<std::int64_t> ResponseField::integers() const {
  if (!value_->is_array() && !value_->is_null()) reject_type();
  std::vector<std::int64_t> numbers;
  ResponseField element = nested(*value_);  // reused, because a read of a set may be long
  for (const Json& value : *value_) {
    element.value_ = &value;
    numbers.push_back(element.integer());
  }
  return numbers;
}

std::optional<ResponseField> ResponseField::member(const std::string& key) const {
  if (!value_->is_object() && !value_->is_null()) reject_type();
  const auto found = value_->find(key);
  if (found == value_->end() || found->is_null()) return std::nullopt;
  return nested(*found);
}

void ResponseField::reject_type() const {
  if (value_->is_null()) reject("null");
  if (value_->is_array()) reject("a list");
  reject((value_->is_object() ? "an " : "a ") + std::string(value_->type_name()));
}

void ResponseField::reject(const std::string& found) const {
  throw UnexpectedResponse(
      "with " + found + (is_nested_ ? " inside" : " in") + " the field " + name_, expected_);
}

ResponseField ResponseField::nested(const Json& value) const {
  ResponseField part = *this;
  part.value_ = &value;
  part.is_nested_ = true;
  return part;
}

}  // namespace ordeal::tools
