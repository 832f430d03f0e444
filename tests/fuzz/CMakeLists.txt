# The fuzzers share the sanitized build of the preset `dev`, which counts coverage for libFuzzer.

set(samples ../checkers/canonical_histories.cpp ../checkers/canonical_transactions.cpp
  ../checkers/history_files.cpp ../checkers/history_text.cpp ../checkers/interleave.cpp
  ../checkers/read_text.cpp ../checkers/recorded_sessions.cpp ../checkers/sample_files.cpp
  ../checkers/transaction_text.cpp)

add_executable(ordeal_fuzz_history EXCLUDE_FROM_ALL
  fuzz_history.cpp ../checkers/reader_invariants.cpp)
target_link_libraries(ordeal_fuzz_history PRIVATE ordeal::checkers ordeal_flags)
target_link_options(ordeal_fuzz_history PRIVATE -fsanitize=fuzzer)

add_executable(ordeal_fuzz_scenario EXCLUDE_FROM_ALL fuzz_scenario.cpp)
target_link_libraries(ordeal_fuzz_scenario PRIVATE ordeal::tools ordeal_flags)
target_link_options(ordeal_fuzz_scenario PRIVATE -fsanitize=fuzzer)

add_executable(ordeal_fuzz_wire EXCLUDE_FROM_ALL fuzz_wire.cpp ${PROJECT_SOURCE_DIR}/sim/real/codec.cpp)
target_link_libraries(ordeal_fuzz_wire PRIVATE ordeal::protocols ordeal_flags)
target_link_options(ordeal_fuzz_wire PRIVATE -fsanitize=fuzzer)

add_executable(ordeal_fuzz_seeds EXCLUDE_FROM_ALL write_seeds.cpp ${samples})
target_link_libraries(ordeal_fuzz_seeds PRIVATE ordeal::checkers ordeal_flags doctest::doctest)

set(fuzzers ordeal_fuzz_history ordeal_fuzz_scenario ordeal_fuzz_wire ordeal_fuzz_seeds)
set_target_properties(${fuzzers} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
add_custom_target(ordeal_fuzz DEPENDS ${fuzzers})

# libFuzzer also learns from the operands of comparisons. Tracing them is slow, so only the readers do.
foreach(target IN LISTS fuzzers ITEMS ordeal_checkers_core_objects ordeal_checkers_formats_objects
    ordeal_core_scenario_objects ordeal_protocols_api_objects)
  target_compile_options(${target} PRIVATE -fsanitize-coverage=trace-cmp,indirect-calls)
endforeach()
