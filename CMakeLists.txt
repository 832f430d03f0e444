cmake_minimum_required(VERSION 4.4)
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG" CACHE STRING "Flags of the C++ compiler for Release builds")
project(ordeal VERSION 0.3.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # No file imports a C++ module, and a scan would rule out unity builds.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
include(GNUInstallDirs)

if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set_property(CACHE CMAKE_BUILD_TYPE PROPERTY VALUE Release)
endif()

string(COMPARE EQUAL "${CMAKE_SYSTEM_PROCESSOR}" x86_64 is_x86_64)
option(ORDEAL_TRACER "Build the tracer for unmodified programs, which needs x86-64" ${is_x86_64})
option(ORDEAL_TESTS "Build the tests and the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(ORDEAL_MODULES "Also build sim-modular, which loads modules on demand, as ./dev sim does" OFF)
option(ORDEAL_UNITY "Compile each module as one translation unit" ON)
option(ORDEAL_PRECOMPILE "Precompile the most widely used headers" ${ORDEAL_UNITY})
option(ORDEAL_FAST_EDIT "Minimize the time to rebuild after a change to a protocol" OFF)
option(ORDEAL_FUZZERS "Count coverage for tests/fuzz, which needs clang and ORDEAL_SANITIZE" OFF)
set(ORDEAL_SANITIZE "" CACHE STRING "Sanitizers to build with, for example address,undefined")

include(tools/package/dependencies.cmake)
include(tools/package/modules.cmake)

ordeal_library(sim Boost::context ${code_libraries})
ordeal_library(checkers)
ordeal_library(protocols ordeal::sim)
ordeal_library(runtime ordeal::protocols $<$<BOOL:${OpenSSL_FOUND}>:OpenSSL::SSL>)
ordeal_library(tools ordeal::runtime ordeal::checkers ${yaml_cpp} SQLite3::SQLite3 CLI11::CLI11
  nlohmann_json::nlohmann_json ${BACKTRACE_LIBRARY})
if(ORDEAL_MODULES)
  add_executable(ordeal_modular)
endif()

# The simulator
ordeal_module(sim CORE WITH sim/core sim/clock sim/disk sim/faults sim/net sim/trace)
if(ORDEAL_TRACER)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS sim/process/layers.txt)
  file(READ sim/process/layers.txt layers)
  string(REGEX MATCHALL "\n[a-z]+" layers "${layers}")
  list(TRANSFORM layers REPLACE "\n" sim/process/)
  list(REMOVE_ITEM layers sim/process/unsupported)
  ordeal_module(sim/process WITH ${layers} PACKAGES libzydis-dev libdw-dev LINKS ordeal_code_libraries)
  ordeal_write_call_names()
  ordeal_write_sdk_library()
else()
  ordeal_module(sim/process WITH sim/process/unsupported)
endif()
ordeal_module(sim/log LIBRARY runtime PACKAGES libspdlog-dev LINKS ordeal_spdlog
  ENTRY sim::real::open_log/0 sim::real::write_log/2)
target_compile_options(ordeal_sim_log_objects PRIVATE -O0)  # spdlog is slow to compile
ordeal_module(sim/real LIBRARY runtime NEEDS sim/log PACKAGES libssl-dev LINKS OpenSSL::SSL)

# The checkers
ordeal_module(checkers/core CORE WITH checkers/history checkers/options checkers/text checkers/linearizability
  checkers/shortcuts checkers/registry checkers/stream)
ordeal_module(checkers/graphs)
ordeal_module(checkers/verify ENTRY checkers::verify_proof/3 checkers::verify_custom_model/4
  checkers::has_reference_model/2 checkers::missing_from_subhistory/3)
ordeal_module(checkers/formats)
ordeal_module(checkers/transactions NEEDS checkers/graphs
  ENTRY checkers::check_level/3 checkers::check_shared_level/5)
ordeal_module(checkers/sessions NEEDS checkers/transactions ENTRY checkers::check_sessions/3 checkers::fits_sessions/1)
file(STRINGS checkers/workloads/workloads.hpp workload_entries REGEX "^(Report check|bool fits)_")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS checkers/workloads/workloads.hpp)
list(TRANSFORM workload_entries REPLACE "^Report ([a-z_]+).*" "checkers::\\1/2")
list(TRANSFORM workload_entries REPLACE "^bool ([a-z_]+).*" "checkers::\\1/1")
ordeal_module(checkers/workloads NEEDS checkers/graphs ENTRY ${workload_entries})
ordeal_module(checkers/classification NEEDS checkers/transactions ENTRY checkers::find_model_bounds/3)
ordeal_module(checkers/atlas NEEDS checkers/formats checkers/transactions)

# The protocols
ordeal_precompiled_headers(protocols protocols/api/fuzz_spec.hpp protocols/api/settings.hpp
  protocols/api/variant.hpp protocols/api/world_properties.hpp sim/core/bytes.hpp sim/sync.hpp)
ordeal_module(protocols/api CORE WITH protocols/lib)
ordeal_module(protocols CORE)
ordeal_module(protocols/runtime LIBRARY runtime NEEDS sim/real)
ordeal_protocol(algorithms/raft)
ordeal_protocol(algorithms/paxos)
ordeal_protocol(algorithms/viewstamped)
ordeal_protocol(algorithms/pbft)
ordeal_module(protocols/algorithms/consensus
  NEEDS algorithms/raft algorithms/paxos algorithms/viewstamped algorithms/pbft)
ordeal_protocol(algorithms/abd)
ordeal_protocol(algorithms/atomic_commit)
ordeal_protocol(algorithms/chandy_lamport WITH protocols/algorithms/chandy_lamport/apps)
ordeal_protocol(algorithms/epaxos)
ordeal_protocol(algorithms/gossip)
ordeal_protocol(algorithms/isolation)
ordeal_protocol(algorithms/lease_lock NEEDS algorithms/consensus)
ordeal_protocol(algorithms/lww_quorum)
ordeal_protocol(algorithms/nakamoto)
ordeal_protocol(algorithms/primary_backup NEEDS algorithms/consensus)
ordeal_protocol(algorithms/two_phase_commit)
ordeal_protocol(systems/calvin NEEDS algorithms/consensus)
ordeal_protocol(systems/cassandra NEEDS algorithms/gossip algorithms/lww_quorum)
ordeal_protocol(systems/chubby NEEDS algorithms/consensus)
ordeal_protocol(systems/corda NEEDS algorithms/consensus)
ordeal_protocol(systems/etcd NEEDS algorithms/consensus)
ordeal_protocol(systems/gfs NEEDS algorithms/consensus)
ordeal_protocol(systems/kafka NEEDS algorithms/consensus ENTRY protocols::kafka::consumer_group_spec/0)
ordeal_protocol(systems/zookeeper)
ordeal_protocol(systems/flink NEEDS systems/kafka)
ordeal_protocol(systems/hbase NEEDS systems/gfs systems/zookeeper)
ordeal_protocol(systems/kubernetes NEEDS systems/etcd)
ordeal_protocol(systems/mapreduce ENTRY protocols::mapreduce::spark_spec/0 NEEDS systems/gfs)
ordeal_protocol(systems/sharded_store NEEDS algorithms/consensus)
ordeal_protocol(systems/spanner NEEDS algorithms/consensus)
ordeal_protocol(patterns/data_sync)
ordeal_protocol(patterns/messaging)
ordeal_protocol(patterns/partitioning NEEDS algorithms/lww_quorum)
ordeal_protocol(patterns/saga)
ordeal_protocol(patterns/services)
ordeal_protocol(patterns/upgrades)

# The core of the tools. One unit would compile faster than three, but needs more than 1.5 GB.
ordeal_precompiled_headers(tools <nlohmann/json.hpp> tools/core/scenario/scenario.hpp)
ordeal_module(tools/core/scenario CORE WITH tools/core/support tools/core/workload)
ordeal_module(tools/core/run CORE WITH tools/core/crash tools/core/sweep tools/core/report)
ordeal_module(tools/core/cli CORE WITH tools/core/store tools/core/session)
target_compile_definitions(ordeal_core_scenario_objects PRIVATE ORDEAL_VERSION="${PROJECT_VERSION}")
target_compile_definitions(ordeal_core_run_objects PRIVATE ORDEAL_BACKTRACE_HEADER="${BACKTRACE_HEADER}")

# Node backends
ordeal_module(tools/backends/drivers PACKAGES libpq-dev libmariadb-dev LINKS ordeal_database_headers
  ENTRY tools::find_driver/1 tools::driver_table/0 tools::driver_workloads/0 tools::run_driver_program/4
  tools::read_store_address/1)
ordeal_module(tools/backends/host)
ordeal_module(tools/backends/supervisor NEEDS sim/process backends/host)
ordeal_module(tools/backends/maelstrom NEEDS backends/supervisor ENTRY tools::make_maelstrom_backend/0)
ordeal_module(tools/backends/containers)
ordeal_module(tools/backends/servers NEEDS backends/supervisor backends/containers
  ENTRY tools::make_server_backend/0 tools::test_section_type/0)
ordeal_embed(tools/backends/servers/runner_plugins_text.hpp.in python_plugin=plugins/sitecustomize.py
  ruby_plugin=plugins/ordeal.rb node_plugin=plugins/ordeal.cjs)
ordeal_module(tools/backends/service_graph NEEDS patterns/services ENTRY tools::make_service_graph_backend/1)
ordeal_module(tools/backends/record ENTRY tools::make_running_backend/0)
ordeal_module(tools/backends/cluster NEEDS backends/record protocols/runtime)
ordeal_module(tools/course/checks NEEDS backends/maelstrom ENTRY tools::find_program_properties/1)

# Analysis
ordeal_module(tools/analysis/shrink ENTRY tools::replay_regression/2 tools::repair_regression/3)
ordeal_module(tools/analysis/explain)
ordeal_module(tools/analysis/export ENTRY tools::dissect_packets/1)
ordeal_module(tools/analysis/service_spans NEEDS patterns/services ENTRY tools::write_service_spans/2)
ordeal_module(tools/analysis/campaign)
ordeal_module(tools/analysis/html NEEDS analysis/shrink)
ordeal_embed(tools/analysis/html/space_time_text.hpp.in space_time_style=space_time.css sequence_style=sequence.css
  space_time_script=script/events.js,script/layout.js,script/canvas.js,script/faults.js,script/arrows.js,script/lanes.js
  space_time_script=script/frame.js,script/legend.js,script/details.js,script/input.js,script/save.js,script/start.js)
ordeal_module(tools/analysis/failure NEEDS analysis/html ENTRY tools::analyze_run/4)
ordeal_module(tools/analysis/fuzz ENTRY tools::drawn_scenario/2 tools::varies_faults/1 tools::describe_draw/3
  tools::fuzzer_flags/2 tools::reachable_by/1 tools::reached_in/3 tools::coverage_text/3 tools::fuzzer_like/2)
# The grader cannot load a module in its sandbox, so it needs all that an exercise may use.
ordeal_module(tools/course/learn
  NEEDS analysis/failure analysis/fuzz course/checks checkers/classification checkers/sessions
  checkers/workloads checkers/formats checkers/verify)
ordeal_module(tools/embed)

# Commands
ordeal_module(tools/commands/protocol_details ENTRY tools::protocol_details/1)
ordeal_module(tools/commands/reference)
ordeal_command(check NEEDS checkers/formats checkers/classification analysis/html)
ordeal_command(cluster NEEDS backends/cluster
  ENTRY tools::cmd_client/1 tools::cmd_serve/1 tools::run_server_program/2)
ordeal_command(compare NEEDS analysis/html)
ordeal_command(shrink NEEDS commands/reference analysis/shrink)
ordeal_command(explain NEEDS commands/shrink analysis/explain analysis/failure)
ordeal_command(export NEEDS commands/reference analysis/export)
ordeal_command(fuzz NEEDS analysis/fuzz)
ordeal_command(init NEEDS backends/containers)
ordeal_command(keep NEEDS commands/reference analysis/shrink)
ordeal_command(learn NEEDS course/learn)
ordeal_command(lint)
ordeal_command(list NEEDS checkers/atlas analysis/campaign ENTRY tools::atlas_markdown/0)
ordeal_command(maelstrom NEEDS backends/maelstrom)
ordeal_command(new)
ordeal_command(open NEEDS commands/reference analysis/failure)
ordeal_command(record NEEDS commands/check backends/record)
ordeal_command(replay NEEDS commands/reference analysis/shrink)
ordeal_command(schema ENTRY tools::scenario_keys_markdown/0)
ordeal_command(shell NEEDS commands/reference sim/process
  ENTRY tools::debug_traced_programs/2 tools::export_core/1 tools::export_files/1)
ordeal_command(teach NEEDS commands/learn)  # It starts `sim learn` for each submission.
ordeal_command(trace NEEDS commands/reference analysis/export)
ordeal_command(ui NEEDS analysis/campaign analysis/failure)
ordeal_embed(tools/commands/ui/assets.hpp.in ui_style=assets/ui.css ui_page=assets/index.html
  ui_script=assets/common.js,assets/campaign.js,assets/recording.js,assets/layout.js,assets/stage.js
  ui_script=assets/panels.js,assets/playground.js,assets/start.js)
# Boost.Asio is slow to compile, and its headers are needed in only one file.
set_source_files_properties(tools/commands/ui/http_server.cpp PROPERTIES
  COMPILE_OPTIONS -O0 SKIP_PRECOMPILE_HEADERS ON)

include(tools/package/programs.cmake)
include(tools/package/package.cmake)

if(ORDEAL_TESTS AND doctest_FOUND)
  enable_testing()
  add_subdirectory(tests)
endif()
