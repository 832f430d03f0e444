# The test folders mirror the source folders. There is one executable per folder and one ctest per test
# source file or document, named by its path: `ctest -R sim/core` runs the tests in tests/sim/core. Tests
# run from the root of the tree, with the built `sim` first on PATH.

add_library(ordeal_doctest OBJECT main.cpp)
target_link_libraries(ordeal_doctest PRIVATE ordeal_flags)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS long_tests.txt slow_tests.txt nightly_parts.txt)
file(STRINGS long_tests.txt long_tests REGEX "^[a-z]")
file(STRINGS slow_tests.txt slow_tests REGEX "^[a-z]")
file(STRINGS nightly_parts.txt nightly_parts REGEX "^[a-z]")

# ordeal_test(NAME LABEL COMMAND...): adds a ctest that may use `sim` and may report itself as skipped.
# Expected failures inside a test are not reported to GitHub. The tests in long_tests.txt get the label `long`,
# those in slow_tests.txt `slow`, and each test `part:NAME` for its part of the nightly tests.
function(ordeal_test name label)
  foreach(line IN LISTS nightly_parts)
    string(REGEX MATCH "^([^ ]+) +(.+)" line "${line}")
    set(part ${CMAKE_MATCH_1})
    if(name MATCHES "^(${CMAKE_MATCH_2})$")
      list(APPEND label part:${part})
      break()
    endif()
  endforeach()
  foreach(pattern IN LISTS long_tests)
    if(name MATCHES "^${pattern}$")
      list(APPEND label long)
      set(wrapper ${PROJECT_SOURCE_DIR}/tests/long_test)
    endif()
  endforeach()
  foreach(pattern IN LISTS slow_tests)
    if(name MATCHES "^${pattern}$")
      list(APPEND label slow)
      set(wrapper env -u ORDEAL_LONG_TESTS ${PROJECT_SOURCE_DIR}/tests/long_test)
    endif()
  endforeach()
  if(nightly IN_LIST label)
    set(configurations CONFIGURATIONS Nightly)  # Plain ctest leaves them out.
  endif()
  add_test(NAME ${name} ${configurations} COMMAND ${wrapper} ${ARGN} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES LABELS "${label}" SKIP_REGULAR_EXPRESSION "SKIPPED: "
    ENVIRONMENT_MODIFICATION "PATH=path_list_prepend:${PROJECT_BINARY_DIR}/bin;GITHUB_ACTIONS=unset:")
endfunction()

# ordeal_optional_test(SUITE NAME LABEL COMMAND...): a test of an optional suite (dependencies.txt),
# which `./dev test` skips and `./dev test all` runs.
function(ordeal_optional_test suite name label)
  ordeal_test(${name} ${label} ${PROJECT_SOURCE_DIR}/tests/optional_suite ${suite} ${ARGN})
endfunction()

# ordeal_doctests(FOLDER LIBRARY UNITS [HELPERS...]): builds tests/FOLDER/**/*.cpp and HELPERS, and links them with
# the library under test. Headers and their templates dominate the compile time, so the files form as few UNITS as
# fit in 1.5 GB each. The compiler reports name clashes between their anonymous namespaces.
function(ordeal_doctests folder library units)
  file(GLOB_RECURSE sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS ${folder}/*.cpp)
  list(FILTER sources EXCLUDE REGEX /fixtures/)
  add_executable(ordeal_tests_${folder} ${sources} ${ARGN})
  target_link_libraries(ordeal_tests_${folder} PRIVATE
    ${library} ordeal_flags ordeal_doctest doctest::doctest)
  get_target_property(all_sources ordeal_tests_${folder} SOURCES)
  list(LENGTH all_sources count)
  math(EXPR batch_size "(${count} + ${units} - 1) / ${units}")
  set_target_properties(ordeal_tests_${folder} PROPERTIES
    UNITY_BUILD ${ORDEAL_UNITY} UNITY_BUILD_BATCH_SIZE ${batch_size})
  target_compile_definitions(ordeal_tests_${folder} PRIVATE DOCTEST_CONFIG_SUPER_FAST_ASSERTS)
  target_compile_options(ordeal_tests_${folder} PRIVATE $<$<CONFIG:Release>:-O1>)
  foreach(source IN LISTS sources)
    if(NOT ORDEAL_TRACER AND source MATCHES "^sim/process/")
      set_source_files_properties(${source} PROPERTIES HEADER_FILE_ONLY ON)
      set(command echo "SKIPPED: this build has no tracer, which needs x86-64 Linux")
    else()
      set(command ordeal_tests_${folder} --source-file=*/tests/${source})
    endif()
    file(STRINGS ${source} cases REGEX "^TEST_CASE")
    if(NOT cases)
      continue()  # helpers shared by several test files
    endif()
    string(REGEX REPLACE "(_test)?\\.cpp$" "" name ${source})
    ordeal_test(${name} unit ${command})
  endforeach()
endfunction()

# unoptimized(FOLDER LIBRARIES...): compiles the tests of FOLDER, which spend their time in LIBRARIES, with -O0. The
# linker keeps the first copy of each template, so LIBRARIES go first; otherwise they run three times as long.
function(unoptimized folder)
  list(TRANSFORM ARGN REPLACE ".+" "$<TARGET_FILE:ordeal_\\0>" OUTPUT_VARIABLE archives)
  target_compile_options(ordeal_tests_${folder} PRIVATE $<$<CONFIG:Release>:-O0>)
  target_link_options(ordeal_tests_${folder} PRIVATE LINKER:--whole-archive ${archives} LINKER:--no-whole-archive)
endfunction()

ordeal_doctests(sim ordeal::sim 2)
add_subdirectory(redirect)
if(ORDEAL_TRACER)
  add_subdirectory(conformance)
  add_dependencies(ordeal_tests_sim ordeal_conformance ordeal_conformance_static)
  set_source_files_properties(sim/process/traced_node.cpp PROPERTIES
    COMPILE_DEFINITIONS ORDEAL_CONFORMANCE_FOLDER="${CMAKE_CURRENT_BINARY_DIR}/conformance")
endif()
ordeal_doctests(checkers ordeal::checkers 3)
target_link_libraries(ordeal_tests_checkers PRIVATE nlohmann_json::nlohmann_json)  # as an oracle
ordeal_doctests(protocols ordeal::protocols 2)
unoptimized(protocols protocols sim)
# The helpers are small histories shared by the tests of several folders.
ordeal_doctests(tools ordeal::tools 3 checkers/canonical_histories.cpp
  checkers/canonical_transactions.cpp checkers/history_text.cpp checkers/interleave.cpp
  checkers/plant.cpp checkers/read_text.cpp checkers/recorded_sessions.cpp
  checkers/transaction_text.cpp)
unoptimized(tools tools runtime protocols sim checkers)

# Run by `./dev bench`; no test measures its time. `./dev test all` builds it so that it keeps compiling.
file(GLOB_RECURSE bench_sources CONFIGURE_DEPENDS bench/*.cpp)
if(NOT ORDEAL_SANITIZE)
  add_executable(ordeal_bench EXCLUDE_FROM_ALL ${bench_sources})
  set_target_properties(ordeal_bench PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
  target_link_libraries(ordeal_bench PRIVATE ordeal::tools ordeal_flags)
endif()

foreach(kind scripted failing passing)
  ordeal_test(scenarios/${kind} unit ${CMAKE_CURRENT_SOURCE_DIR}/scenarios.sh ${kind})
endforeach()
ordeal_test(incidents unit ${CMAKE_CURRENT_SOURCE_DIR}/incidents.sh)
if(NOT ORDEAL_SANITIZE)  # documents and sources do not depend on the build, and the exercises test Python programs
  ordeal_test(tidy house ${PROJECT_SOURCE_DIR}/tools/tidy)
  ordeal_test(copied_protocols unit ${CMAKE_CURRENT_SOURCE_DIR}/copied_protocols.sh)
  ordeal_test(tidy/snapshots house ${CMAKE_CURRENT_SOURCE_DIR}/tidy/snapshots.sh)
  ordeal_optional_test(browser browser unit ${CMAKE_CURRENT_SOURCE_DIR}/browser/run)
  file(GLOB exercises RELATIVE ${PROJECT_SOURCE_DIR}/tools/course/exercises CONFIGURE_DEPENDS
    ${PROJECT_SOURCE_DIR}/tools/course/exercises/*)
  foreach(exercise IN LISTS exercises)
    ordeal_test(exercises/${exercise} unit ${CMAKE_CURRENT_SOURCE_DIR}/exercises/run ${exercise})
    set(scripts ${CMAKE_CURRENT_SOURCE_DIR}/exercises)
    ordeal_test(exercises/${exercise}/all nightly ${scripts}/run ${exercise} all)
    if(EXISTS ${PROJECT_SOURCE_DIR}/tools/course/exercises/${exercise}/solution/server.py)
      ordeal_test(exercises/${exercise}/untraced nightly ${scripts}/run ${exercise} untraced)
    endif()
    ordeal_test(exercises/${exercise}/salts nightly ${scripts}/run ${exercise} salts 1)
    ordeal_test(exercises/${exercise}/many nightly ${scripts}/many ${exercise} 200)
    ordeal_test(exercises/${exercise}/mutants nightly ${scripts}/mutate ${exercise} --sample 5 --unlisted --trust-solution)
  endforeach()
  ordeal_optional_test(servers exercises/go unit ${CMAKE_CURRENT_SOURCE_DIR}/exercises/go 1)
  ordeal_optional_test(servers exercises/go/all nightly ${CMAKE_CURRENT_SOURCE_DIR}/exercises/go 2 3 4 5 6 7 8)
  set(learn ${CMAKE_CURRENT_SOURCE_DIR}/tools/learn)
  foreach(mode traced lockstep)
    ordeal_test(tools/learn/sandbox/${mode} unit ${learn}/sandbox_isolation.sh ${mode})
  endforeach()
  ordeal_test(tools/learn/lockstep_search nightly  # for the salt, see sandbox_isolation.sh
    sh -c "sim learn 7 --grade plain --seeds 1..1 --salt /bin/true --folder tools/course/exercises/07_*/solution |
      grep '4 of 4  search'")
  ordeal_test(tools/learn/endless_loop nightly ${learn}/endless_loop.sh)
endif()
set(schema_check ${CMAKE_CURRENT_SOURCE_DIR}/tools/schema/fixtures/schema_check.py)
if(NOT ORDEAL_SANITIZE)
  set(shipped scenarios tools/course/exercises tests/regressions/kept)
  ordeal_test(tools/schema/shipped unit ${schema_check} valid ${shipped})
  ordeal_test(tools/schema/bad_scenarios unit ${schema_check} rejected 74 tests/tools/bad_scenarios)
  ordeal_test(tools/schema/mutants nightly ${schema_check} mutants 2000 ${shipped})
endif()
if(NOT ORDEAL_SANITIZE)
  ordeal_test(tools/runtime/serve unit ${CMAKE_CURRENT_SOURCE_DIR}/tools/runtime/serve.py)
  ordeal_test(tools/runtime/damage unit ${CMAKE_CURRENT_SOURCE_DIR}/tools/runtime/damage.py)
  ordeal_test(tools/runtime/kill_loop nightly $<TARGET_FILE:ordeal_cli> cluster tests/tools/runtime/fixtures/kill_loop.yaml
    --runs-dir ${CMAKE_CURRENT_BINARY_DIR}/runs)
endif()
ordeal_test(killed_shrink nightly ${CMAKE_CURRENT_SOURCE_DIR}/killed_shrink.sh 20)
ordeal_test(fuzz_protocols unit ${CMAKE_CURRENT_SOURCE_DIR}/fuzz_protocols.sh 40)
ordeal_test(fuzz_protocols/many nightly ${CMAKE_CURRENT_SOURCE_DIR}/fuzz_protocols.sh 1000)
ordeal_test(protocols/nakamoto/table nightly ${CMAKE_CURRENT_SOURCE_DIR}/protocols/algorithms/nakamoto_table.py 1500)
ordeal_test(detect nightly ${CMAKE_CURRENT_SOURCE_DIR}/bench/detect --check)
# The protocols whose equivalent mutants are listed.
ordeal_test(mutants nightly ${CMAKE_CURRENT_SOURCE_DIR}/mutants/run --count 10
  abd atomic_commit chandy_lamport gossip isolation lww_quorum paxos raft two_phase_commit zookeeper)
ordeal_test(regressions/kept unit ${CMAKE_CURRENT_SOURCE_DIR}/regressions/kept.sh)
set(benchmark "tests/regressions/run tests/regressions tests/regressions/independent")
ordeal_test(regressions/protocols nightly sh -c "${benchmark} --parts fixes cost edits")
ordeal_test(regressions/programs nightly sh -c "! tests/can_trace || ${benchmark} --parts programs")
ordeal_test(regressions/shrink_variants nightly tests/regressions/shrink_variants)
set_tests_properties(regressions/protocols regressions/programs PROPERTIES RESOURCE_LOCK ninja)
if(NOT ORDEAL_SANITIZE)
  add_subdirectory(documents)  # the tests of each command cover the same code
  set(sanitized env -u ORDEAL_TEST_SCALE ${PROJECT_SOURCE_DIR}/dev test long dev)
  set(source_folders "^(sim|protocols|checkers|tools)/")
  ordeal_test(sanitized/units nightly ${sanitized} -R ${source_folders})
  ordeal_test(sanitized/scenarios nightly ${sanitized} -E ${source_folders})
endif()
if(ORDEAL_FUZZERS)
  add_subdirectory(fuzz)
endif()
ordeal_test(fuzz nightly ./dev fuzz)

# These builds are tests of their own, which keeps the parts of the nightly tests short.
ordeal_test(build/dev/protocols nightly ./dev build dev ordeal_protocols)
ordeal_test(build/dev nightly ./dev build dev)
ordeal_test(build/clang/protocols nightly sh -c "./dev build clang ordeal_protocols && ./dev build clang ordeal_checkers")
ordeal_test(build/clang nightly ./dev build clang ordeal_cli)
ordeal_test(build/clang-debug nightly ./dev build clang-debug ordeal_cli)
if(is_x86_64)
  ordeal_test(build/arm64 nightly ./dev build arm64)
  ordeal_test(arm64 nightly ./dev arm64)
  ordeal_test(arm64/commands nightly sh -c
    "./dev build arm64 && PATH=$PWD/tests/arm64:$PATH tests/documents/run_document tests/arm64/commands.md")
  ordeal_test(arm64/programs nightly ./dev machine arm64 tests/documents/run_document tests/arm64/programs.md)
  ordeal_test(kernel/units nightly ./dev machine amd64 $<TARGET_FILE:ordeal_tests_sim> --source-file=*/tests/sim/process/*)
  ordeal_test(kernel/power_cuts nightly ./dev machine amd64 tests/documents/run_document tests/tools/deploy/power_cuts.md)
endif()

# Check the golden digests under another locale and memory layout, and nightly with all builds.
set(matrix ${CMAKE_CURRENT_SOURCE_DIR}/determinism_matrix.sh)
ordeal_test(golden_digests unit ${matrix} --perturbed $<TARGET_FILE:ordeal_cli>)
ordeal_test(determinism_matrix nightly sh -c
  "./dev build dev ordeal_cli && ./dev build clang ordeal_cli && ./dev build clang-debug ordeal_cli && tests/determinism_matrix.sh")

# Tests against real databases, if installed. They are slow, and sanitizers do not make them slower.
if(NOT ORDEAL_SANITIZE)
  set(real_server ${CMAKE_CURRENT_SOURCE_DIR}/tools/real_server.sh)
  ordeal_optional_test(servers servers/postgres_standby unit ${real_server} postgres_standby)
  ordeal_optional_test(servers servers/mariadb_galera nightly ${real_server} mariadb_galera)
  foreach(system redis_sentinel etcd)
    ordeal_optional_test(servers servers/${system} unit ${real_server} ${system} --hold 500ms)
  endforeach()
  foreach(system zookeeper rabbitmq_quorum)
    ordeal_optional_test(servers servers/${system} nightly ${real_server} ${system} --hold 500ms)
  endforeach()
  set(races ${CMAKE_CURRENT_SOURCE_DIR}/servers/races/check)
  foreach(language cpp go java)
    ordeal_optional_test(servers servers/races/${language}/seeds nightly ${races} ${language} 100)
  endforeach()
  ordeal_optional_test(servers servers/races/go unit ${races} go 10)
  set(applications ${CMAKE_CURRENT_SOURCE_DIR}/applications)
  foreach(example payments jobs settings)
    ordeal_optional_test(servers applications/${example}/seeds nightly
      ${applications}/with_images ${applications}/check ${example} 20)
  endforeach()
  file(GLOB real_scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/real/*.yaml)
  foreach(scenario IN LISTS real_scenarios)
    cmake_path(GET scenario STEM name)
    set(traced ${CMAKE_CURRENT_SOURCE_DIR}/servers/traced.py ${scenario})
    ordeal_optional_test(servers servers/traced/${name} unit ${traced})
    ordeal_optional_test(servers servers/traced/${name}/seeds nightly ${traced} 2..4)
  endforeach()
  ordeal_optional_test(compatibility compatibility nightly ${CMAKE_CURRENT_SOURCE_DIR}/compatibility/run --seeds 2)
  foreach(runner cmake go googletest jest minitest mocha node prove pytest rspec scripts test_unit unittest vitest)
    ordeal_optional_test(runners runners/${runner} nightly ${CMAKE_CURRENT_SOURCE_DIR}/runners/run ${runner})
  endforeach()
  foreach(store postgres mariadb redis)
    ordeal_optional_test(servers drivers/${store} unit ${CMAKE_CURRENT_SOURCE_DIR}/tools/store_driver.sh ${store})
    ordeal_optional_test(servers drivers/traced_${store} unit ${CMAKE_CURRENT_SOURCE_DIR}/tools/traced_driver.sh ${store})
  endforeach()
  foreach(setup pgbouncer redis_cluster)
    ordeal_optional_test(servers drivers/${setup} unit ${CMAKE_CURRENT_SOURCE_DIR}/tools/${setup}_driver.sh)
  endforeach()
endif()

set(replay ${CMAKE_CURRENT_SOURCE_DIR}/tools/exec/replay.sh)
ordeal_test(tools/exec/replay_python unit ${replay} python)
foreach(language javascript go)
  ordeal_optional_test(servers tools/exec/replay_${language} unit ${replay} ${language})
endforeach()

ordeal_optional_test(slurm tools/slurm unit ${CMAKE_CURRENT_SOURCE_DIR}/tools/slurm.sh)
ordeal_optional_test(actionlint workflows/lint house ${CMAKE_CURRENT_SOURCE_DIR}/workflows/lint.sh)
if(ORDEAL_MODULES)
  ordeal_test(modules unit ${CMAKE_CURRENT_SOURCE_DIR}/modules.sh ${PROJECT_BINARY_DIR})
  # A replica that has become slower makes a script miss its bug.
  ordeal_test(regressions/slower_node unit tests/regressions/run tests/regressions/independent
    --build ${PROJECT_BINARY_DIR} --no-build --parts edits --bugs "abd_stale_read$" --edits admission_delays)
  # After this fix, a fifth of the seeds recover too slowly for their final reads.
  ordeal_test(regressions/late_final_reads unit tests/regressions/run
    --build ${PROJECT_BINARY_DIR} --no-build --parts fixes --bugs "two_phase_commit_agreement_5$")
endif()
ordeal_test(test_setup unit ${CMAKE_CURRENT_SOURCE_DIR}/test_setup.sh)
ordeal_test(installed_program unit
  ${CMAKE_CURRENT_SOURCE_DIR}/installed_program.sh ${PROJECT_BINARY_DIR})

# Builds an external project against an installed Ordeal. It cannot link sanitized libraries.
if(NOT ORDEAL_SANITIZE)
  set(installed ${PROJECT_BINARY_DIR}/installed)
  ordeal_test(templates/install unit
    ${CMAKE_COMMAND} --install ${PROJECT_BINARY_DIR} --component library --prefix ${installed})
  ordeal_test(templates/install_shared unit
    ${CMAKE_COMMAND} --install ${PROJECT_BINARY_DIR} --component shared --prefix ${installed})
  ordeal_test(templates unit ${CMAKE_CTEST_COMMAND}
    --build-and-test ${PROJECT_SOURCE_DIR}/tools/examples/templates ${PROJECT_BINARY_DIR}/templates
    --build-generator Ninja
    --build-options -DCMAKE_PREFIX_PATH=${installed} -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER}
      -DCMAKE_BUILD_TYPE=Release -UCMAKE_MAKE_PROGRAM -UCMAKE_AR -UCMAKE_RANLIB  # PATH differs in each run
    --test-command ${CMAKE_CTEST_COMMAND} --output-on-failure)
  set_tests_properties(templates/install templates/install_shared PROPERTIES FIXTURES_SETUP installed)
  set_tests_properties(templates PROPERTIES FIXTURES_REQUIRED installed FIXTURES_SETUP templates
    FAIL_REGULAR_EXPRESSION "CMake Warning [(]dev[)]")
  foreach(program keeper service lock tickets)  # each prints the schema of its own protocol
    ordeal_test(templates/schema/${program} unit env SIM=${PROJECT_BINARY_DIR}/templates/${program}
      ${schema_check} valid tools/examples/templates/${program})
    set_tests_properties(templates/schema/${program} PROPERTIES FIXTURES_REQUIRED templates)
  endforeach()
endif()
