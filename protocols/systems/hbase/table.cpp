#include "protocols/systems/hbase/table.hpp"

#include <algorithm>

namespace ordeal::protocols::hbase {
namespace {

// A packed assignment reads as its epoch, six digits of start code and four digits of node id.
constexpr std::int64_t kNodeRadix = 10'000;
constexpr std::int64_t kServerRadix = 1'000'000;

}  // namespace

RegionId region_of(const Config& config, const std::string& key) {
  RegionId region = 1;
  while (region < config.regions && row_of(key) >= kSplitRows[region - 1]) ++region;
  return region;
}

std::optional<std::int64_t> Assignment::pack() const {
  if (epoch == 0) return std::nullopt;
  return (static_cast<std::int64_t>(epoch) * kServerRadix + server) * kNodeRadix + node.value;
}

Assignment Assignment::unpack(std::optional<std::int64_t> value) {
  if (!value) return {};
  return {static_cast<Epoch>(*value / kNodeRadix / kServerRadix),
          *value / kNodeRadix % kServerRadix,
          {static_cast<std::uint32_t>(*value % kNodeRadix)}};
}

// A failure empties the whole cache, because a former server of META may have caused it.
template <class Request>
Result Table::call(const Request& request, bool may_repeat, sim::Duration deadline) {
  for (; until(deadline) > sim::Duration::zero(); node_.sleep(kPollInterval)) {
    if (!cache_.contains(request.region)) {
      const std::optional<Assignment> found = locate(request.region, deadline);
      if (until(deadline) <= sim::Duration::zero()) break;
      if (found && found->epoch != 0) cache_[request.region] = found->node;
    }
    const bool is_located = cache_.contains(request.region);
    const std::optional<Result> result =
        is_located ? node_.call(cache_.at(request.region), request,
                                std::min(until(deadline), config_.rpc_timeout))
                   : Result{};
    if (result && result->code != Code::unavailable) return *result;
    forget();
    if (!result && !may_repeat) break;
  }
  return {};
}

Result Table::get(RegionId region, std::vector<std::string> keys, sim::Duration deadline) {
  return call(Get{region, std::move(keys)}, true, deadline);
}

Code Table::mutate(RegionId region, Cells cells, Cells expected, sim::Duration deadline) {
  return call(Mutate{region, nonce_group_, ++nonce_, std::move(cells), std::move(expected)},
              retries_, deadline)
      .code;
}

std::optional<Assignment> Table::locate(RegionId region, sim::Duration deadline) {
  if (region == kMeta) {
    const zookeeper::Response znode = session_.get(kMetaZnode, until(deadline));
    if (znode.status != zookeeper::Status::ok) return std::nullopt;
    return Assignment::unpack(znode.value);
  }
  const Result row = get(kMeta, {region_name(region)}, deadline);
  if (row.code != Code::ok) return std::nullopt;
  return Assignment::unpack(row.cells.begin()->second);
}

bool Table::reassign(RegionId region, const Assignment& from, const Assignment& to,
                     sim::Duration deadline) {
  const bool is_conditional = config_.rules.assignment_is_conditional;
  if (region != kMeta) {
    const std::string row = region_name(region);
    return mutate(kMeta, {{row, to.pack()}}, is_conditional ? Cells{{row, from.pack()}} : Cells{},
                  deadline) == Code::ok;
  }
  const zookeeper::Response znode = session_.get(kMetaZnode, until(deadline));
  if (znode.status != zookeeper::Status::ok || (is_conditional && znode.value != from.pack()))
    return false;
  return session_.set_if_unchanged(kMetaZnode, znode, *to.pack(), until(deadline)).status ==
         zookeeper::Status::ok;
}

}  // namespace ordeal::protocols::hbase
