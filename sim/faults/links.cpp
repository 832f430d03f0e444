// Implements the faults that affect messages without cutting their link.

#include "sim/faults/active_rules.hpp"
#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

// The text of the result names only the links, e.g. " on all links".
PreparedFault prepare_links(const FaultContext& context, const std::string& name,
                            const Links& links, LinkRule rule) {
  if (links.kind == Links::Kind::all) {
    rule.links = LinkSet::all();
    return prepare_rules(" on all links", name, {rule}, {});
  }
  if (links.kind == Links::Kind::one) {
    rule.links = LinkSet::one_way(context.find({links.from}), context.find({links.to}));
    return prepare_rules(" on " + links.from + ">" + links.to, name, {rule}, {{}, {rule.links}});
  }
  const std::vector<NodeId> nodes = context.resolve(links.target, name);
  if (nodes.empty()) return {" around " + target_phrase(links.target) + ": no matching node"};
  rule.links = LinkSet::touching(nodes);
  return prepare_rules(" around " + context.text(nodes), name, {rule}, {nodes, {}});
}

// Returns a fault that gives `links` the effect of `rule`. `parameters` are its fields without the
// link selector, e.g. {"loss", "20%"}, and `description` names the effect, e.g. "loss 20%".
FaultPointer link_fault(const FaultFields& parameters, const std::string& description,
                        const Links& links, const LinkRule& rule,
                        const std::string& rounded_description = "") {
  FaultFields fields = parameters;
  if (links.kind == Links::Kind::all) fields.push_back({"links", "all"});
  if (links.kind == Links::Kind::touching)
    fields.push_back({"touching", target_text(links.target)});
  if (links.kind == Links::Kind::one) fields.push_back({"link", links.from + ">" + links.to});
  const auto prepare = [=](const FaultContext& context, const std::string& name) {
    PreparedFault prepared = prepare_links(context, name, links, rule);
    if (!rounded_description.empty()) prepared.rounded_text = rounded_description + prepared.text;
    prepared.text.insert(0, description);
    return prepared;
  };
  return make_fault(
      fields, prepare,
      retarget_with(&link_fault, parameters, description, links, rule, rounded_description));
}

// Draws the links of a random link fault: all of them, or those of one node.
Links draw_links(FaultDraw& draw) {
  if (draw.choose("links", {"all", "touching"}) == "all") return Links::all();
  return Links::touching(draw.choose_target());
}

// Draws the fraction of messages that a random link fault affects.
Probability draw_share(FaultDraw& draw) {
  constexpr std::uint32_t kPerMillion[] = {50'000, 200'000, 500'000};
  return Probability::per_million(kPerMillion[draw.choose_index("share", {"5%", "20%", "50%"})]);
}

std::string bandwidth_text(std::uint64_t bytes_per_second) {
  if (bytes_per_second % 1000 == 0) return std::to_string(bytes_per_second / 1000) + "kB/s";
  if (bytes_per_second % 1024 == 0) return std::to_string(bytes_per_second / 1024) + "KiB/s";
  return std::to_string(bytes_per_second) + "B/s";
}

}  // namespace

FaultPointer slow_fault(Distribution extra_delay, Links links) {
  LinkRule rule;
  rule.extra_delay = extra_delay;
  const std::string delay = distribution_text(extra_delay);
  return link_fault({{"slow", delay}}, "slow by " + delay, links, rule,
                    "slow by " + distribution_text(rounded_for_reports(extra_delay)));
}

FaultSpec slow_spec() {
  return {
      .kind = "slow",
      .about = "delays messages",
      .example = "slow: 20ms..200ms, touching: n1, for: 5s",
      .value_type = ParameterType::distribution,
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return slow_fault(arguments.value<Distribution>(), arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Links links = draw_links(draw);
        const Duration most =
            draw.duration("by", std::chrono::milliseconds(1), std::chrono::milliseconds(500));
        return slow_fault(Distribution::uniform({}, most), links);
      },
      .gray_failure = GrayFailure::degradation,
      .substitute = Substitute::hold,
  };
}

FaultPointer loss_fault(Probability share, Links links) {
  LinkRule rule;
  rule.loss = share;
  const std::string percent = percent_text(share);
  return link_fault({{"loss", percent}}, "loss " + percent, links, rule);
}

FaultSpec loss_spec() {
  return {
      .kind = "loss",
      .about = "drops messages at random",
      .example = "loss: 20%, links: all, for: 5s",
      .value_type = ParameterType::probability,
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return loss_fault(arguments.value<Probability>(), arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Links links = draw_links(draw);
        return loss_fault(draw_share(draw), links);
      },
      .gray_failure = GrayFailure::degradation,
      .substitute = Substitute::drop,
  };
}

FaultPointer duplicate_fault(Probability share, Links links) {
  LinkRule rule;
  rule.duplicate = share;
  const std::string percent = percent_text(share);
  return link_fault({{"duplicate", percent}}, "duplicate " + percent, links, rule);
}

FaultSpec duplicate_spec() {
  return {
      .kind = "duplicate",
      .about = "delivers messages twice",
      .example = "duplicate: 20%, links: all, for: 5s",
      .value_type = ParameterType::probability,
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return duplicate_fault(arguments.value<Probability>(), arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Links links = draw_links(draw);
        return duplicate_fault(draw_share(draw), links);
      },
      .substitute = Substitute::duplicate,
  };
}

FaultPointer reorder_fault(Probability share, Distribution by, Links links) {
  LinkRule rule;
  rule.reorder = share;
  rule.reorder_by = by;
  const std::string percent = percent_text(share);
  const std::string delay = distribution_text(by);
  return link_fault({{"reorder", percent}, {"by", delay}}, "reorder " + percent + " by " + delay,
                    links, rule,
                    "reorder " + percent + " by " + distribution_text(rounded_for_reports(by)));
}

FaultSpec reorder_spec() {
  return {
      .kind = "reorder",
      .about = "delivers messages out of order",
      .example = "reorder: 20%, by: 0s..50ms, link: n1>n3, for: 5s",
      .value_type = ParameterType::probability,
      .options = {{.key = "by", .type = ParameterType::distribution}},
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        const Distribution by =
            arguments.option<Distribution>("by").value_or(NetworkOptions{}.reorder_by);
        return reorder_fault(arguments.value<Probability>(), by, arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Links links = draw_links(draw);
        const Probability share = draw_share(draw);
        const Duration most =
            draw.duration("by", std::chrono::milliseconds(1), std::chrono::milliseconds(100));
        return reorder_fault(share, Distribution::uniform({}, most), links);
      },
      .gray_failure = GrayFailure::degradation,
      .substitute = Substitute::hold,
  };
}

FaultPointer throttle_fault(std::uint64_t bytes_per_second, Links links) {
  LinkRule rule;
  rule.bytes_per_second = bytes_per_second;
  const std::string rate = bandwidth_text(bytes_per_second);
  return link_fault({{"throttle", rate}}, "throttle to " + rate, links, rule);
}

FaultSpec throttle_spec() {
  return {
      .kind = "throttle",
      .about = "limits each node's outgoing bandwidth and queues the excess",
      .example = "throttle: 20kB/s, touching: n1, for: 5s",
      .value_type = ParameterType::bandwidth,
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return throttle_fault(arguments.value<std::uint64_t>(), arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        constexpr std::uint64_t kRates[] = {2'000, 20'000, 200'000};
        const Links links = draw_links(draw);
        const std::size_t rate = draw.choose_index("rate", {"2kB/s", "20kB/s", "200kB/s"});
        return throttle_fault(kRates[rate], links);
      },
      .is_drawn_by_default = false,
      .gray_failure = GrayFailure::degradation,
  };
}

FaultPointer corrupt_fault(Corruption corruption, Links links) {
  LinkRule rule;
  rule.corruption = corruption;
  const auto& [share, has_checksum, field] = corruption;
  FaultFields fields = {{"corrupt", percent_text(share)},
                        {"checksum", has_checksum ? "true" : "false"}};
  if (!field.empty()) fields.push_back({"field", field});
  const std::string description = "corrupt " + (field.empty() ? "" : field + " in ") +
                                  percent_text(share) + (has_checksum ? "" : " without a checksum");
  return link_fault(fields, description, links, rule);
}

FaultSpec corrupt_spec() {
  return {
      .kind = "corrupt",
      .about = "flips a bit in a message; with a checksum, the message is dropped",
      .example = "corrupt: 1%, checksum: false, field: value, links: all, for: 5s",
      .value_type = ParameterType::probability,
      .options = {{.key = "checksum",
                   .type = ParameterType::boolean,
                   .required_as_in = "{corrupt: 1%, checksum: false}",
                   .skipped_after_error = true},
                  {.key = "field",
                   .type = ParameterType::name,
                   .description = "a field of messages"}},
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        const Corruption corruption{arguments.value<Probability>(),
                                    arguments.option<bool>("checksum").value(),
                                    arguments.option<std::string>("field").value_or("")};
        return corrupt_fault(corruption, arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Links links = draw_links(draw);
        const bool has_checksum = draw.specified_index("checksum", {"true", "false"}) != 1U;
        return corrupt_fault(Corruption{draw_share(draw), has_checksum, ""}, links);
      },
      .is_drawn_by_default = false,
      .gray_failure = GrayFailure::degradation,
  };
}

}  // namespace ordeal::sim
