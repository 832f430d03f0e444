#include "checkers/transactions/anomaly.hpp"

#include <array>

namespace ordeal::checkers {
namespace {

constexpr std::array<AnomalySpec, kAnomalyCount> kAnomalySpecs = {{
    {Anomaly::g0, "G0", "TXN001"},
    {Anomaly::g1c, "G1c", "TXN002"},
    {Anomaly::g_single, "G-single-item", "TXN003"},
    {Anomaly::g_nonadjacent, "G-nonadjacent-item", "TXN004"},
    {Anomaly::g2, "G2-item", "TXN005"},
    {Anomaly::g0_process, "G0-process", "TXN101"},
    {Anomaly::g1c_process, "G1c-process", "TXN102"},
    {Anomaly::g_single_process, "G-single-item-process", "TXN103"},
    {Anomaly::g_nonadjacent_process, "G-nonadjacent-item-process", "TXN104"},
    {Anomaly::g2_process, "G2-item-process", "TXN105"},
    {Anomaly::g0_realtime, "G0-realtime", "TXN201"},
    {Anomaly::g1c_realtime, "G1c-realtime", "TXN202"},
    {Anomaly::g_single_realtime, "G-single-item-realtime", "TXN203"},
    {Anomaly::g_nonadjacent_realtime, "G-nonadjacent-item-realtime", "TXN204"},
    {Anomaly::g2_realtime, "G2-item-realtime", "TXN205"},
    {Anomaly::g1a, "G1a", "TXN006"},
    {Anomaly::g1b, "G1b", "TXN007"},
    {Anomaly::dirty_update, "dirty-update", "TXN008"},
    {Anomaly::lost_update, "lost-update", "TXN009"},
    {Anomaly::fractured_read, "fractured-read", "TXN010"},
    {Anomaly::non_repeatable_read, "non-repeatable-read", "TXN023"},
    {Anomaly::internal, "internal", "TXN011"},
    {Anomaly::own_write_missed, "own-write-missed", "TXN022"},
    {Anomaly::future_read, "future-read", "TXN012"},
    {Anomaly::garbage_read, "garbage-read", "TXN013"},
    {Anomaly::duplicate_elements, "duplicate-elements", "TXN014"},
    {Anomaly::incompatible_order, "incompatible-order", "TXN016"},
    {Anomaly::cyclic_versions, "cyclic-versions", "TXN017"},
    {Anomaly::non_monotonic_read, "non-monotonic-read", "TXN018"},
    {Anomaly::causality_violation, "causality-violation", "TXN019"},
    {Anomaly::prefix_violation, "prefix-violation", "TXN021"},
    {Anomaly::no_order, "no-order", "TXN020"},
}};

}  // namespace

std::span<const AnomalySpec> anomalies() { return kAnomalySpecs; }

const AnomalySpec& spec_of(Anomaly anomaly) {
  return kAnomalySpecs[static_cast<std::size_t>(anomaly)];
}

}  // namespace ordeal::checkers
