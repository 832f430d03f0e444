#pragma once
// Declares the generator factories for the built-in workloads in registry.cpp.

#include <cstddef>
#include <memory>

#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

std::unique_ptr<Generator> make_register(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_write_once(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_set(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_counter(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_queue(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_log(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_log_transactions(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_unique_ids(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_echo(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_requests(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_recipes(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_lock(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_watch(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_bank(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_list_append(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_rw_register(const Workload& workload, std::size_t clients);
std::unique_ptr<Generator> make_commands(const Workload& workload, std::size_t clients);

}  // namespace ordeal::tools
