#include "protocols/patterns/partitioning/figures.hpp"

#include <algorithm>
#include <utility>

#include "sim/core/hash.hpp"

namespace ordeal::protocols::partitioning {
namespace {

// The approximate frequency of each initial among surnames in the United States, per thousand.
constexpr std::array<std::uint64_t, 26> kInitials = {38, 85, 77, 45, 19, 34, 56, 71, 4,
                                                     30, 33, 48, 96, 19, 15, 50, 2,  58,
                                                     94, 35, 2,  18, 56, 1,  7,  7};

std::string row_name(Sample sample, std::uint64_t index) {
  if (sample == Sample::sequential) return "user-" + std::to_string(index);
  std::string name;
  for (std::uint64_t bits = sim::fold(0, index); name.size() < 10; bits /= kInitials.size())
    name += static_cast<char>('a' + bits % kInitials.size());
  if (sample == Sample::words) return name;
  name[0] = 'a';
  std::uint64_t rank = sim::fold(1, index) % 1000;
  for (auto share = kInitials.begin(); rank >= *share; rank -= *share++) ++name[0];
  return name;
}

// Returns the mean number of distinct owners in consecutive groups of `size` keys.
Fraction owners_per_group(const Owners& owners, std::size_t size) {
  Fraction mean;
  Counts last_group;  // by server: the last group that it occurred in, counting from 1
  for (std::size_t i = 0; i < owners.size(); ++i) {
    mean.whole = i / size + 1;
    mean.part += std::exchange(last_group[owners[i]], mean.whole) != mean.whole;
  }
  return mean;
}

// Formats `fraction` times `scale`, with as many decimals as `unit` has zeros.
std::string fixed_point_text(Fraction fraction, std::uint64_t scale, std::uint64_t unit) {
  const std::uint64_t whole = std::max<std::uint64_t>(fraction.whole, 1);
  const std::uint64_t units = (fraction.part * scale * unit + whole / 2) / whole;
  return std::to_string(units / unit) + '.' + std::to_string(unit + units % unit).substr(1);
}

}  // namespace

std::string Fraction::percent_text() const { return fixed_point_text(*this, 100, 10) + '%'; }
std::string Fraction::decimal_text() const { return fixed_point_text(*this, 1, 100); }

KeySample::KeySample(const Options& options) : options_(options) {
  std::vector<std::string> rows;
  for (std::uint64_t i = 0; i < options.sample_rows; ++i)
    rows.push_back(row_name(options.sample, i));
  std::ranges::sort(rows);
  for (const std::string& row : rows) {
    for (std::uint64_t i = 0; i < options.sample_columns; ++i)
      keys_.push_back(options.sample_columns == 1 ? row : row + '_' + row_name(Sample::words, i));
  }
}

Owners KeySample::owners(const Placement& placement) const {
  Owners owners;
  for (const std::string& key : keys_) owners.push_back(placement.owner(key));
  return owners;
}

Fraction KeySample::servers_per_scan(const Owners& owners) {
  return owners_per_group(owners, kScanLength);
}

Fraction KeySample::servers_per_row(const Owners& owners) const {
  return owners_per_group(owners, options_.sample_columns);
}

// No tenant's routers are a proper subset of another's, so it is enough to count equal sets.
Fraction KeySample::blast_radius() const {
  if (options_.isolation == Isolation::none) return {1, 1};
  std::map<std::vector<sim::NodeId>, std::uint64_t> tenants;
  Fraction pairs{0, options_.sample_rows * (options_.sample_rows - 1) / 2};
  for (std::size_t i = 0; i < keys_.size(); i += options_.sample_columns)
    pairs.part += tenants[routers_of(options_, row_of(keys_[i]))]++;
  return pairs;
}

Counts count_keys(const Owners& owners) {
  Counts counts;
  for (const sim::NodeId owner : owners) ++counts[owner];
  return counts;
}

Movement compare(const Owners& before, const Owners& after, sim::NodeId changed) {
  Movement movement{{0, before.size()}, {0, before.size()}, {}, {}};
  for (std::size_t i = 0; i < before.size(); ++i) {
    if (before[i] == after[i]) continue;
    ++movement.moved.part;
    movement.between_others.part += before[i] != changed && after[i] != changed;
    ++movement.sources[before[i]];
    ++movement.targets[after[i]];
  }
  return movement;
}

}  // namespace ordeal::protocols::partitioning
