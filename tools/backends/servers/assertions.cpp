#include "tools/backends/servers/assertions.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "tools/core/run/node_errors.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/support/comma_list.hpp"

namespace ordeal::tools {
namespace {

using protocols::PropertyKind;
using protocols::RequiredIn;

struct AssertionKind {
  const char* name;
  const char* type;
  bool must_hit;
  PropertyKind property;
  bool has_condition;
};

constexpr AssertionKind kAssertionKinds[] = {
    {"Always", "always", true, PropertyKind::always, true},
    {"AlwaysOrUnreachable", "always", false, PropertyKind::always, true},
    {"Sometimes", "sometimes", true, PropertyKind::sometimes, true},
    {"Reachable", "reachability", true, PropertyKind::sometimes, false},
    {"Unreachable", "reachability", false, PropertyKind::always, false}};

// The next four functions throw std::invalid_argument with the defect of a record.

// The depth is limited because printing recurses, on the small stack of a fiber.
Json parse_record(const std::string& text) {
  constexpr int kDepthMax = 64;
  const auto limit_depth = [](int depth, Json::parse_event_t, Json&) {
    if (depth > kDepthMax) throw std::invalid_argument("it is nested more than 64 levels deep");
    return true;
  };
  Json record = Json::parse(text, limit_depth, false);
  if (record.is_discarded()) throw std::invalid_argument("it is not valid JSON");
  if (!record.is_object()) throw std::invalid_argument("it is not a JSON object");
  return record;
}

bool boolean_member(const Json& assertion, const std::string& name) {
  if (assertion.contains(name) && assertion[name].is_boolean()) return assertion[name];
  throw std::invalid_argument('"' + name + "\" must be true or false");
}

std::string assertion_name(const Json& assertion) {
  for (const char* key : {"message", "id"}) {
    if (assertion.contains(key) && assertion[key].is_string() && assertion[key] != "")
      return assertion[key];
  }
  throw std::invalid_argument("an assertion needs a \"message\" or an \"id\"");
}

const AssertionKind& kind_of_assertion(const Json& assertion) {
  const Json type = assertion.value("assert_type", Json());
  const bool must_hit = boolean_member(assertion, "must_hit") || type == "sometimes";
  for (const AssertionKind& kind : kAssertionKinds) {
    if (type != kind.type || must_hit != kind.must_hit) continue;
    if (assertion.value("display_type", Json(kind.name)) == kind.name) return kind;
    throw std::invalid_argument(std::string("\"assert_type\" and \"must_hit\" mean ") + kind.name +
                                ", but \"display_type\" differs");
  }
  throw std::invalid_argument("\"assert_type\" must be always, sometimes or reachability");
}

std::string shortened(std::string text) {
  constexpr std::size_t kBytesMax = 500;
  if (text.size() <= kBytesMax) return text;
  std::size_t end = kBytesMax;
  while (end > 0 && (text[end] & 0xc0) == 0x80) --end;  // Do not split a UTF-8 sequence.
  return text.replace(end, std::string::npos, " ...");
}

// Returns e.g. "shop.py:5", or an empty string.
std::string site_of(const Json& assertion) {
  const Json location = assertion.value("location", Json());
  if (!location.contains("file") || !location["file"].is_string()) return "";
  return location["file"].get<std::string>() +
         (location.contains("begin_line") ? ':' + compact_json(location["begin_line"]) : "");
}

// Returns e.g. ` at shop.py:5, with {"stock":-1}`. Both parts are optional.
std::string format_context(const Json& assertion) {
  const std::string site = site_of(assertion), text = site.empty() ? "" : " at " + site;
  const Json details = assertion.value("details", Json());
  return details.empty() ? text : text + ", with " + compact_json(details);
}

}  // namespace

Assertions::Assertions(DeploymentState& state, PropertyRecorder& properties)
    : state_(state), properties_(properties) {
  state.on_record = std::bind_front(&Assertions::receive, this);
}

void Assertions::receive(sim::Node& node, const std::string& process, const std::string& text) {
  std::string defect;
  try {
    return apply(node, process, parse_record(text));
  } catch (const std::invalid_argument& error) {
    defect = error.what();
  }
  node.kernel().fail(
      sim::FailureKind::program,
      node_error_text(NodeError::invalid_record,
                      process + " on " + node.name() + " sent a malformed record: " + defect,
                      {shortened(text), "A record is one JSON object on one line."}, {}));
}

void Assertions::apply(sim::Node& node, const std::string& process, const Json& record) {
  if (record.contains("antithesis_assert")) {
    evaluate(node, process, record["antithesis_assert"]);
  } else if (record.contains("antithesis_setup")) {
    const Json& setup = record["antithesis_setup"];
    if (!setup.contains("status") || setup["status"] != "complete")
      throw std::invalid_argument("the \"status\" of a set-up record must be \"complete\"");
    state_.add_setup_record(node.kernel().now());
    state_.announce(node, process + " reports that the set-up is complete");
  } else if (record.contains("assert_type")) {
    throw std::invalid_argument("an assertion must be the value of \"antithesis_assert\"");
  } else if (!record.contains("antithesis_sdk") && !record.contains("antithesis_guidance")) {
    state_.log(node, "[event] " + compact_json(record));
  }
}

void Assertions::evaluate(sim::Node& node, const std::string& process, const Json& assertion) {
  const std::string name = assertion_name(assertion);
  const AssertionKind& kind = kind_of_assertion(assertion);
  const bool is_invariant = kind.property == PropertyKind::always;
  const auto [entry, is_new] = declared_.try_emplace({name, kind.name});
  if (is_new) {
    entry->second = properties_.declare(name, kind.property,
                                        kind.must_hit ? RequiredIn::some_run : RequiredIn::no_run);
  }
  if (!boolean_member(assertion, "hit")) {
    if (is_new && is_invariant && !kind.has_condition) properties_.held(entry->second);
    return;
  }
  if (kind.has_condition ? boolean_member(assertion, "condition") : !is_invariant)
    return properties_.held(entry->second);
  if (!is_invariant) return;
  const std::string outcome = kind.has_condition ? "false" : "reached";
  const std::string context = format_context(assertion);
  if (!properties_.all()[entry->second].is_violated())
    state_.announce(node, "the assertion \"" + name + "\" is " + outcome + context);
  properties_.report(entry->second, {"", "", site_of(assertion)},
                     shortened(outcome + " in " + process + " on " + node.name() + context));
}

void Assertions::add_warnings(std::vector<protocols::Warning>& warnings) const {
  if (std::ranges::any_of(properties_.all(), &protocols::Property::is_violated)) return;
  std::vector<std::string> unmet;
  for (const auto& [key, index] : declared_) {
    const protocols::Property& property = properties_.all()[index];
    if (property.required_in != RequiredIn::no_run && property.checks == 0)
      unmet.push_back('"' + property.name + '"');
  }
  if (unmet.empty()) return;
  warnings.push_back(
      {std::string(kUnmetAssertionCode), "this run did not reach or satisfy " + comma_list(unmet) +
                                             "; a sweep passes only if some run does"});
}

}  // namespace ordeal::tools
