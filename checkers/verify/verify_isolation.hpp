#pragma once

#include "checkers/verify/access_table.hpp"
#include "checkers/verify/certificate.hpp"
#include "checkers/verify/reference_level.hpp"

namespace ordeal::checkers {

/// The verifiers for each kind of isolation level certificate, each in its own source file.
///
/// For a valid verdict, these two check an order in which the transactions take effect, and a
/// commit order, respectively.
MaybeError check_transaction_order(const AccessTable& txns, const ReferenceLevel& level,
                                   const Certificate& certificate);
Verification verify_commit_order(const AccessTable& txns, const ReferenceLevel& level,
                                 const Certificate& certificate);
/// Checks a commit order for parallel snapshot isolation. Called by `verify_commit_order()`.
Verification verify_parallel_order(const AccessTable& txns, const ReferenceLevel& level,
                                   const std::vector<OperationId>& order);
/// Checks the order in which writes take effect, for read uncommitted. Called by
/// `verify_commit_order()`.
MaybeError check_version_order(const AccessTable& txns, const ReferenceLevel& level,
                               const std::vector<OperationId>& order);
/// Checks that `cycle` exists and that `level` forbids it. `taken` lists the ww dependencies
/// assumed by the enclosing cases, and `evidence` lists further transactions whose list reads show
/// the version order.
MaybeError check_cycle_certificate(const AccessTable& txns, const ReferenceLevel& level,
                                   const std::vector<DependencyStep>& cycle,
                                   const std::vector<OperationId>& evidence,
                                   const std::vector<DependencyStep>& taken);
/// Checks the proof by cases in `certificate.cases`.
MaybeError check_case_analysis(const AccessTable& txns, const ReferenceLevel& level,
                               const Certificate& certificate);
/// Checks by exhaustive search that no order explains the transactions in `part`. Used when values
/// repeat.
Verification verify_no_order(const AccessTable& txns, const ReferenceLevel& level,
                             const std::vector<OperationId>& part);
/// Checks that the non-cycle anomaly in `certificate.anomaly` exists and that `level` forbids it.
MaybeError check_anomaly_certificate(const AccessTable& txns, const ReferenceLevel& level,
                                     const Certificate& certificate);

}  // namespace ordeal::checkers
