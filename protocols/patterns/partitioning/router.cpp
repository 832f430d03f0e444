#include "protocols/patterns/partitioning/router.hpp"

namespace ordeal::protocols::partitioning {

std::optional<Accessed> Router::on(const Access& access, sim::NodeId) {
  if (node_.clock().monotonic() < hangs_until_) return std::nullopt;
  while (true) {
    const std::uint64_t epoch = placement_.epoch();
    auto result = node_.call(placement_.owner(access.key), access, options_.request_timeout);
    if (!result) break;
    if (result->layout.size() <= epoch) return result;
    placement_.advance(result->layout);
    node_.emit(Redirected{});
  }
  // The server may have been removed and switched off, so that it cannot redirect.
  if (const auto current = node_.call(options_.controller, GetLayout{}, options_.request_timeout))
    placement_.advance(current->layout);
  return Accessed{};
}

Done Router::on(const Poison&, sim::NodeId) {
  hangs_until_ = node_.clock().monotonic() + options_.poison_time;
  return {};
}

}  // namespace ordeal::protocols::partitioning
