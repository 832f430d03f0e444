#include "protocols/algorithms/paxos/acceptor.hpp"

#include <algorithm>

#include "protocols/algorithms/paxos/events.hpp"

namespace ordeal::protocols::paxos {
namespace {

AcceptRecord record_of(const Accept& request, const rsm::CommandCodec& codec) {
  AcceptRecord record{request.ballot, {}};
  for (const Decree& decree : request.decrees) {
    auto& bytes = record.decrees.emplace_back(decree.instance, std::nullopt).second;
    if (decree.command) codec.encode(bytes.emplace(), decree.command);
  }
  return record;
}

Accept request_of(const AcceptRecord& record, const rsm::CommandCodec& codec) {
  Accept request{record.ballot, {}};
  for (const auto& [instance, bytes] : record.decrees) {
    std::string_view rest = bytes ? *bytes : std::string_view();
    request.decrees.push_back({instance, bytes ? codec.decode(rest) : sim::Payload()});
  }
  return request;
}

}  // namespace

Acceptor::Acceptor(sim::Node& node, const Rules& rules, const rsm::CommandCodec& codec)
    : node_(node), rules_(rules), codec_(codec), file_(node, "acceptor") {
  file_.recover([this](const AcceptRecord& earlier) { accept(request_of(earlier, codec_)); });
}

// Phase 1b. A repeated Prepare gets the promise again. This is safe because each ballot has one
// proposer, and necessary because the first reply may be lost.
Promise Acceptor::on(const Prepare& request) {
  if (request.ballot < promised_) return {promised_, {}};
  if (request.ballot > promised_) {
    promised_ = request.ballot;
    file_.append({promised_, {}});
    node_.reached("promise_unsynced");
  }
  // Build the reply before the sync. A higher ballot may change the state during the sync, and the
  // reply must not reflect that.
  Promise promise{promised_, {}};
  for (Instance i = request.first; i < accepted_.size(); ++i) {
    if (accepted(i) != nullptr) promise.accepted.push_back(accepted_[i]);
  }
  if (rules_.promise_is_synced) file_.sync();
  node_.emit(Promised{request.ballot});
  return promise;
}

// Phase 2b. The acceptor need not have promised this ballot; it only must not have promised a
// higher one.
Accepted Acceptor::on(const Accept& request) {
  if (request.ballot < promised_ && rules_.promise_is_kept) return {promised_};
  if (request.decrees.empty()) return {request.ballot};
  node_.emit(Accepting{request.ballot});
  accept(request);
  file_.append(record_of(request, codec_));
  node_.reached("vote_unsynced");
  if (rules_.vote_is_synced) file_.sync();
  for (const Decree& decree : request.decrees) node_.emit(Voted{request.ballot, decree.instance});
  return {request.ballot};
}

const Proposal* Acceptor::accepted(Instance instance) const {
  const bool has_accepted = instance < accepted_.size() && accepted_[instance].ballot != Ballot{};
  return has_accepted ? &accepted_[instance] : nullptr;
}

void Acceptor::accept(const Accept& request) {
  promised_ = std::max(promised_, request.ballot);
  for (const Decree& decree : request.decrees) {
    if (decree.instance >= accepted_.size()) accepted_.resize(decree.instance + 1);
    accepted_[decree.instance] = {request.ballot, decree};
  }
}

}  // namespace ordeal::protocols::paxos
