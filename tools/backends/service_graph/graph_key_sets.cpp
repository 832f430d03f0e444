#include "tools/backends/service_graph/graph_key_sets.hpp"

#include "tools/core/scenario/codes.hpp"

namespace ordeal::tools {
namespace {

using protocols::services::GraphKey;

// A factor has the syntax of a duration's number.
Codec graph_factor_codec(std::uint64_t minimum, std::uint64_t maximum) {
  return as::decimal(minimum, maximum).with([=](const Input& in) {
    using std::chrono::milliseconds;
    if (!require_scalar(in.document, in.value, in.subject)) return;
    sim::Duration number{};
    if (sim::parse_duration(in.value.text + "ms", number) && number >= milliseconds(minimum) &&
        number <= milliseconds(maximum)) {
      return;
    }
    in.error(codes::kOutOfBounds, in.subject + " cannot be " + in.value.text,
             "a number from " + std::to_string(minimum) + " to " + std::to_string(maximum) +
                 ", such as 1.6");
  });
}

void check_request_classes(const Input& in) {
  for (const Value& item :
       list_items(in.document, in.value, in.subject + " is a list of request classes",
                  "for example [page, purchase]")) {
    is_declared_in(in.document, item, "requests");
  }
}

KeySet graph_item_keys(const GraphKey& spec) {
  if (spec.name != "services") return graph_key_set(spec.add_item(""));
  return service_key_set(spec.add_item(""), defaults<Strings>(), defaults<std::uint64_t>());
}

Codec graph_codec(const GraphKey& spec) {
  const auto minimum = static_cast<std::uint64_t>(spec.minimum);
  const auto maximum = static_cast<std::uint64_t>(spec.maximum);
  switch (spec.type) {
    using enum GraphKey::Type;
    case count:
      return as::count({}, minimum, maximum);
    case fraction:
      return as::probability({});
    case percent:
      return as::percent({});
    case factor:
      return graph_factor_codec(minimum, maximum);
    case rate:
      return as::rate({});
    case duration:
      return as::duration({}, sim::Duration(spec.minimum));
    case distribution:
      return as::distribution({});
    case flag:
      return as::boolean({});
    case choice:
      return as::choice({}, spec.choices);
    case service:
      return {Form::name,
              [](const Input& in) { is_declared_in(in.document, in.value, "services"); }};
    case classes:
      return as::list(Form::name).with(check_request_classes);
    case section:
      return as::any_of(
          {as::map([spec] { return graph_key_set(spec.keys); }), as::choice({}, {"on", "off"})});
    case dictionary:
      break;
  }
  return as::dictionary(
      as::any_of({as::map([spec] { return graph_item_keys(spec); }), Form::null}));
}

}  // namespace

KeySet graph_key_set(const std::vector<GraphKey>& keys) {
  KeySet set;
  for (const GraphKey& spec : keys) {
    const std::string initial(spec.default_value);
    Codec codec = graph_codec(spec);
    if (initial == "unlimited") {
      codec =
          as::any_of({codec, as::choice({}, {initial})}).with([read = codec.read](const Input& in) {
            if (in.value.text != "unlimited") read(in);
          });
    }
    set.add(key(spec.name, codec, spec.about).by_default(initial));
  }
  return set;
}

KeySet service_key_set(const std::vector<GraphKey>& keys, Strings& ids, std::uint64_t& replicas) {
  KeySet set = {
      key("replicas", as::count(replicas, 1, kNodesMax), "the number of its nodes").by_default("1"),
      node_ids_key(ids)};
  set.add_all(domain_list_keys());
  set.add_all(graph_key_set(keys));
  return set;
}

bool is_declared_in(Document& document, const Value& name, const std::string& section) {
  if (!require_scalar(document, name, "a name")) return false;
  const bool is_service = section == "services";
  Strings known = is_service ? Strings() : request_classes(document);
  if (is_service) {
    for (const Key& service : document.root().find(section)->keys) known.push_back(service.text);
  }
  if (contains(known, name.text)) return true;
  report_unknown(document, is_service ? codes::kNoSuchNode : codes::kUnsupportedOperation,
                 name.location, is_service ? "there is no service" : "there is no request class",
                 name.text, known, "the names in \"" + section + "\": " + comma_list(known));
  return false;
}

}  // namespace ordeal::tools
