#include <algorithm>

#include "checkers/verify/verify_isolation.hpp"

namespace ordeal::checkers {
namespace {

// Checks a proof by cases. One of two writes to a register, or appends to a list, came first; each
// of the two cases must have a forbidden cycle or split into further cases.
class ProvedCases {
 public:
  ProvedCases(const AccessTable& txns, const ReferenceLevel& level, const Certificate& certificate)
      : txns_(txns), level_(level), certificate_(certificate) {}

  MaybeError verify() {
    if (auto problem = verify_next()) return problem;
    return next_ < certificate_.cases.size() ? MaybeError("the proof has extra cases")
                                             : std::nullopt;
  }

 private:
  MaybeError verify_next() {
    if (next_ == certificate_.cases.size()) return "a case is missing";
    const CertifiedCase& certified = certificate_.cases[next_++];
    if (!certified.cycle.empty()) {
      return check_cycle_certificate(txns_, level_, certified.cycle, certificate_.evidence, taken_);
    }
    for (const auto& [first, second] : {std::pair(certified.first, certified.second),
                                        std::pair(certified.second, certified.first)}) {
      if (!both_write(first, second)) return "the two writers of a case share no key";
      taken_.push_back({first, second, Dependency::ww});
      if (auto problem = verify_next()) return problem;
      taken_.pop_back();
    }
    return std::nullopt;
  }

  bool both_write(OperationId first, OperationId second) const {
    const bool are_two = first != second && first < txns_.size() && second < txns_.size();
    if (!are_two) return false;
    return std::ranges::any_of(txns_.writes(first), [&](const KeyAccess& write) {
      return txns_.writes_key(second, write.key);
    });
  }

  const AccessTable& txns_;
  const ReferenceLevel& level_;
  const Certificate& certificate_;
  std::size_t next_ = 0;
  std::vector<DependencyStep> taken_;
};

}  // namespace

MaybeError check_case_analysis(const AccessTable& txns, const ReferenceLevel& level,
                               const Certificate& certificate) {
  return ProvedCases(txns, level, certificate).verify();
}

}  // namespace ordeal::checkers
