#include "protocols/systems/corda/options.hpp"

#include <algorithm>

#include "protocols/algorithms/pbft/api.hpp"

namespace ordeal::protocols::corda {
namespace {

std::string notary_name(std::size_t index) {
  return std::string("notary_") + static_cast<char>('a' + index);
}

}  // namespace

std::size_t Options::signature_threshold() const {
  return is_byzantine_tolerant() ? pbft::faulty_max(notary_servers.size()) + 1 : 1;
}

std::vector<consensus::Group> Options::notary_groups() const {
  std::vector<consensus::Group> groups;
  for (std::size_t index = 0; index < notaries; ++index)
    groups.push_back({notary_name(index), notary_servers, replication, /*trusts_primary=*/false});
  return groups;
}

sim::NodeId Options::holder_of(const std::string& account) const {
  const std::size_t last = account.empty() ? 0 : static_cast<unsigned char>(account.back());
  return parties[(last + parties.size() * '1' - '1') % parties.size()];
}

std::string Options::preferred_notary(sim::NodeId party) const {
  const auto index = static_cast<std::size_t>(std::ranges::find(parties, party) - parties.begin());
  return notary_name(index % notaries);
}

}  // namespace ordeal::protocols::corda
