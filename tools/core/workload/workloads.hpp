#pragma once
// Declares the built-in workloads, which registry.cpp lists.

#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

/// Returns the parameter `keys`.
inline WorkloadParameterSpec key_count_parameter(std::int64_t default_value) {
  return {"keys", default_value, 1, 10'000, "the number of keys"};
}

WorkloadSpec register_workload();
WorkloadSpec write_once_workload();
WorkloadSpec set_workload();
WorkloadSpec broadcast_workload();
WorkloadSpec counter_workload();
WorkloadSpec queue_workload();
WorkloadSpec log_workload();
WorkloadSpec log_transactions_workload();
WorkloadSpec unique_ids_workload();
WorkloadSpec echo_workload();
WorkloadSpec requests_workload();
WorkloadSpec lock_workload();
WorkloadSpec recipes_workload();
WorkloadSpec watch_workload();
WorkloadSpec lease_workload();
WorkloadSpec bank_workload();
WorkloadSpec list_append_workload();
WorkloadSpec rw_register_workload();
WorkloadSpec commands_workload();

}  // namespace ordeal::tools
